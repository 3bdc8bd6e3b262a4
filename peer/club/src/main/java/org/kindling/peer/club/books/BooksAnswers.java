package org.kindling.peer.club.books;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.SettingAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.books.ConfigureRule;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;

/** The treasury, settings and requests. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class BooksAnswers {
    private BooksAnswers() {}

    /** @param partnerships the addresses of their pledges, whose units are owed to no member */
    static BooksAnswer books(PeerView view, List<Address> partnerships, boolean isRestricted) {
        StateView state = view::account;
        return new BooksAnswer(
                state.has(Feature.BOOKS),
                state.treasury().map(key -> treasury(view.spec(), state, key, partnerships)),
                state.setting(Setting.CREDIT_LIMIT, Optional.empty()).orElse(0),
                state.areDebtsPrivate(),
                state.stallMillis(),
                state.blockBytesMax(),
                Optional.of(true).filter(any -> isRestricted));
    }

    private static BooksAnswer.Treasury treasury(
            NetworkSpec spec, StateView state, PublicKey key, List<Address> partnerships) {
        Address address = Address.of(key);
        long circulating = state.supply()
                - spec.voting().stake().units()
                - Stream.concat(Stream.of(address), partnerships.stream())
                        .mapToLong(own -> state.account(own).balance().units())
                        .sum();
        return new BooksAnswer.Treasury(
                address.text(spec.addressPrefix()),
                key,
                circulating + state.debts(),
                state.debts(),
                circulating,
                state.recoveryMillis(key));
    }

    static SettingAnswer setting(PeerView view, Setting setting, Optional<PublicKey> member) {
        StateView state = view::account;
        return new SettingAnswer(
                boxed(state.setting(setting, member)),
                ConfigureRule.needed(view.spec()),
                state.proposal(setting, member)
                        .map(open -> new SettingAnswer.Proposal(boxed(open.value()), open.voters())));
    }

    private static Optional<Long> boxed(OptionalLong value) {
        return value.stream().boxed().findFirst();
    }

    public static RequestAnswer request(PeerView view, RequestRegister.Entry entry, long nowMillis) {
        Request request = entry.request();
        Schedule schedule = request.schedule();
        StateView state = PledgeClaims.state(view, nowMillis);
        Progress progress = entry.progress(state);
        int late = entry.arrears(state, nowMillis);
        boolean needsConsent = progress.isAlive() && Mandates.needsConsent(state, request);
        String prefix = view.spec().addressPrefix();
        return new RequestAnswer(
                entry.id(),
                state(progress, late),
                request.from().text(prefix),
                request.payee().text(prefix),
                request.amount().units(),
                BookingKind.of(request.purpose().kind()),
                Optional.of(request.purpose().category()).filter(text -> !text.isEmpty()),
                Optional.of(request.purpose().reference()).filter(text -> !text.isEmpty()),
                schedule.date().map(LocalDate::toString),
                schedule.months(),
                progress.periods(),
                progress.paid(),
                request.times(late).units(),
                progress.isAlive() && schedule.isRecurring()
                        ? Optional.of(schedule.day(progress.paid()).toString())
                        : Optional.empty(),
                Optional.of(state.cosigners(request))
                        .filter(keys -> !keys.isEmpty() && (needsConsent || progress.stage() == Progress.Stage.OPEN)),
                Instant.ofEpochMilli(entry.timeMillis()),
                entry.transaction(),
                Bytes.wrap(request.encoded()).hex(),
                Optional.of(true).filter(any -> needsConsent),
                Optional.of(entry.byHand().units(state, request)).filter(units -> units > 0),
                Optional.of(entry.byHand().surplus(state, request)).filter(units -> units > 0));
    }

    private static RequestAnswer.State state(Progress progress, int late) {
        return switch (progress.stage()) {
            // In a fork, the progress of a request arrives after its terms.
            case NONE -> RequestAnswer.State.OPEN;
            case OPEN -> late > 0 ? RequestAnswer.State.OVERDUE : RequestAnswer.State.OPEN;
            case AGREED -> RequestAnswer.State.ACTIVE;
            case PAID -> RequestAnswer.State.PAID;
            case DECLINED -> RequestAnswer.State.DECLINED;
            case WITHDRAWN -> RequestAnswer.State.WITHDRAWN;
            case STOPPED -> RequestAnswer.State.STOPPED;
        };
    }
}
