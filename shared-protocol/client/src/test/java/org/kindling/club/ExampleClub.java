package org.kindling.club;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.member.RoleName;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** A view as {@code plans.json} describes it. A key is its name, padded with zeros. */
final class ExampleClub implements ClubView {
    static final PublicKey CLUB = key("Club");

    final List<RequestAnswer> requests = new ArrayList<>();
    final Map<Request, Progress> state = new HashMap<>();
    final List<Payload.Booking> booked = new ArrayList<>();
    private final Map<PublicKey, Entry> accounts = new LinkedHashMap<>();
    private final View view;

    record View(
            Optional<List<Entry>> accounts,
            Optional<List<Order>> orders,
            Optional<List<OpenTab>> tabs,
            Optional<List<Ledger>> ledgers,
            Optional<Integer> adminsNeeded) {}

    record Entry(
            String name,
            Optional<RoleName> role,
            Optional<Long> debt,
            Optional<List<String>> signers,
            Optional<Integer> needed,
            Optional<Long> recoveryMillis) {}

    record Order(
            String payer,
            long amount,
            String first,
            int periods,
            RequestAnswer.State state,
            Optional<String> payee,
            Optional<Integer> months,
            Optional<Purpose.Kind> kind,
            Optional<String> category,
            Optional<Long> serial,
            Optional<Integer> paid,
            Optional<Integer> late,
            Optional<Boolean> unlisted) {}

    record OpenTab(String payer, String payee, long amount, long paid) {}

    record Ledger(PartnerAnswer.Relation relation, PartnerAnswer.State state, List<Sent> sent) {}

    record Sent(String payer, long amount, ForeignPaymentsAnswer.State state) {}

    ExampleClub(View view) {
        this.view = view;
        for (String name : List.of("Club", "Anna", "Ben", "Cleo")) {
            accounts.put(
                    key(name),
                    new Entry(
                            name,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()));
        }
        view.accounts().orElse(List.of()).forEach(entry -> accounts.put(key(entry.name()), entry));
        view.orders().orElse(List.of()).forEach(this::add);
    }

    /** @param view JSON with single quotes */
    static ExampleClub of(String view) throws MalformedJsonException {
        return new ExampleClub(Json.read(view.replace('\'', '"'), View.class));
    }

    static PublicKey key(String name) {
        return new PublicKey(Bytes.wrap(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), PublicKey.SIZE)));
    }

    static Address address(String name) {
        return Address.of(key(name));
    }

    static String name(PublicKey key) {
        return new String(key.toArray(), StandardCharsets.UTF_8).trim();
    }

    static Schedule schedule(String first, Optional<Integer> months, int periods) {
        return new Schedule(LocalDate.parse(first).toEpochDay(), 0, months.orElse(1), periods);
    }

    private void add(Order order) {
        Request terms = new Request(
                key(order.payer()),
                Address.of(order.payee().map(ExampleClub::key).orElse(CLUB)),
                Amount.of(order.amount()),
                new Purpose(
                        order.kind().orElse(Purpose.Kind.DUES), order.category().orElse(""), ""),
                schedule(order.first(), order.months(), order.periods()),
                order.serial().orElse(0L));
        int paid = order.paid().orElse(0);
        int late = order.late().orElse(0);
        state.put(
                terms,
                switch (order.state()) {
                    case OPEN, OVERDUE -> new Progress(Progress.Stage.OPEN, 0, order.periods(), 0);
                    case ACTIVE -> new Progress(Progress.Stage.AGREED, paid, order.periods(), 0);
                    default -> new Progress(Progress.Stage.valueOf(order.state().name()), paid, paid + late, 0);
                });
        if (order.unlisted().isEmpty()) {
            list(terms, order.state(), late, Optional.empty());
        }
    }

    void list(Request terms, RequestAnswer.State stage, int late, Optional<List<PublicKey>> cosigned) {
        requests.add(new RequestAnswer(
                terms.id(),
                stage,
                text(terms.from()),
                text(terms.payee()),
                terms.amount().units(),
                BookingKind.of(terms.purpose().kind()),
                Optional.of(terms.purpose().category()).filter(text -> !text.isEmpty()),
                Optional.empty(),
                Optional.empty(),
                terms.schedule().months(),
                progress(terms).periods(),
                progress(terms).paid(),
                terms.times(late).units(),
                Optional.empty(),
                cosigned,
                Instant.EPOCH,
                Hash.ZERO,
                Bytes.wrap(terms.encoded()).hex()));
    }

    @Override
    public String text(Address address) {
        return accounts.keySet().stream()
                .filter(key -> Address.of(key).equals(address))
                .map(ExampleClub::name)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public long debt(Address account) {
        return accounts.get(key(text(account))).debt().orElse(0L);
    }

    @Override
    public List<RequestAnswer> requests(Address account, boolean isOnlyAlive) {
        return requests.stream()
                .filter(each -> !isOnlyAlive || each.isAlive())
                .filter(each -> List.of(each.payer(), each.payee()).contains(text(account)))
                .toList();
    }

    @Override
    public Progress progress(Request request) {
        return state.getOrDefault(request, Progress.NONE);
    }

    @Override
    public List<TabAnswer> tabs(Address account) {
        return view.tabs().orElse(List.of()).stream()
                .filter(tab -> List.of(tab.payer(), tab.payee()).contains(text(account)))
                .map(tab -> new TabAnswer(
                        Hash.ZERO,
                        TabAnswer.State.OPEN,
                        tab.payer(),
                        tab.payee(),
                        "",
                        tab.amount(),
                        tab.paid(),
                        Instant.EPOCH,
                        Optional.empty(),
                        Instant.EPOCH,
                        Hash.ZERO,
                        ""))
                .toList();
    }

    @Override
    public List<PartnerAnswer> ledgers() {
        return view.ledgers().orElse(List.of()).stream()
                .map(other -> new PartnerAnswer(
                        Hash.ZERO,
                        other.toString(),
                        other.relation(),
                        other.state(),
                        "",
                        Hash.ZERO,
                        "",
                        "",
                        "",
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Instant.EPOCH,
                        ""))
                .toList();
    }

    @Override
    public List<ForeignPaymentsAnswer.Sent> sent(Address account, PartnerAnswer ledger) {
        return view.ledgers().orElseThrow().get(ledgers().indexOf(ledger)).sent().stream()
                .filter(sent -> sent.payer().equals(text(account)))
                .map(sent -> new ForeignPaymentsAnswer.Sent(
                        Hash.ZERO,
                        sent.state(),
                        sent.payer(),
                        "",
                        Optional.empty(),
                        sent.amount(),
                        Optional.empty(),
                        Instant.EPOCH))
                .toList();
    }

    @Override
    public Optional<PublicKey> treasuryKey() {
        return Optional.of(CLUB);
    }

    @Override
    public List<PublicKey> memberKeys() {
        return List.copyOf(accounts.keySet());
    }

    @Override
    public Optional<MemberRole> role(PublicKey key) {
        return Optional.ofNullable(accounts.get(key))
                .flatMap(entry -> entry.role()
                        .orElse(key.equals(CLUB) ? RoleName.ADMIN : RoleName.MEMBER)
                        .role());
    }

    @Override
    public List<PublicKey> personKeys() {
        return memberKeys().stream()
                .filter(key -> role(key).isPresent() && !key.equals(CLUB))
                .toList();
    }

    @Override
    public int adminsNeeded() {
        return view.adminsNeeded().orElse(1);
    }

    @Override
    public AccountKeys keys(PublicKey account) {
        Entry entry = accounts.get(account);
        List<PublicKey> keys = entry.signers().orElse(List.of(entry.name())).stream()
                .map(ExampleClub::key)
                .sorted()
                .toList();
        return new AccountKeys(
                new Signers(entry.needed().orElse(1), keys),
                entry.recoveryMillis().orElse(0L));
    }

    @Override
    public boolean isBarred(PublicKey signer, PublicKey account) {
        PublicKey owner = holder(signer).orElse(signer);
        return accounts.containsKey(owner) && role(owner).isEmpty();
    }

    @Override
    public Optional<PublicKey> holder(PublicKey key) {
        return memberKeys().stream()
                .filter(member -> !accounts.containsKey(key)
                        && !member.equals(CLUB)
                        && signers(member).equals(Signers.of(key)))
                .findFirst();
    }

    @Override
    public boolean isPromoted(PublicKey key) {
        return accounts.containsKey(key) && name(key).equals("demoted");
    }

    @Override
    public long funds(PublicKey account) {
        return 100;
    }

    @Override
    public boolean isBooked(PublicKey account, Hash mark) {
        return booked.stream().anyMatch(booking -> booking.once().equals(Optional.of(mark)));
    }
}
