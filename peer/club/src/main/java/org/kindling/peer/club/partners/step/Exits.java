package org.kindling.peer.club.partners.step;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.Letter;

/** In a child: answers a parent that has decided on a state, with the balances in that state. */
final class Exits {
    /** The accounts in one letter. With more of them, the letters take turns. */
    private static final int PAGE_ACCOUNTS = 512;

    private static final long PAGE_MILLIS = 60_000;

    /** A state that was not found is looked for again after so long, because blocks may have arrived. */
    private static final long RETRY_MILLIS = 30_000;

    /** The blocks that are read in one turn of the disk thread. */
    private static final int BLOCKS_AT_ONCE = 64;

    private final Surroundings around;
    private final ExitChoices choices;
    private Optional<Search> search = Optional.empty();
    private long changes;
    private boolean isPaged;

    /**
     * @param keys those that the blocks up to this state name, and that have a balance in it
     * @param unnamed the other addresses with a balance
     */
    private record Decided(StateTrie state, Height height, List<PublicKey> keys, List<Address> unnamed) {}

    private record Search(Hash root, long begunMillis, Pending<Optional<Decided>> result) {
        boolean isInVain() {
            return result.isDone() && found().isEmpty();
        }

        Optional<Decided> found() {
            return result.value().orElse(Optional.empty());
        }
    }

    Exits(Surroundings around, ExitChoices choices) {
        this.around = around;
        this.choices = choices;
    }

    /** It changes whenever the letter does. */
    long version() {
        return changes + turn();
    }

    /** It changes whenever the letters go on to further accounts. */
    long turn() {
        return isPaged ? around.timerMillis() / PAGE_MILLIS : 0;
    }

    Optional<String> problem() {
        return search.filter(Search::isInVain)
                .map(any -> "the parent pays the balances of a state that is in no block of this peer; start a peer of"
                        + " this ledger that has later blocks");
    }

    /** Empty if this peer lacks the state that the wish names. */
    Pending<Optional<Letter>> letter(PledgeRegister.Partner parent, Letter.Wish wish, long deadlineMillis) {
        Pending<Optional<Decided>> result = find(wish.decided().orElseThrow());
        Pending<Boolean> inTime = around.until(deadlineMillis);
        result.whenDone(done -> inTime.complete(true));
        return inTime.then(isInTime -> {
            if (!isInTime) {
                throw new PostFailure(
                        PostFailure.Reason.BUSY, "this peer still looks for the decided state; try again later");
            }
            return result.then(found -> found.isEmpty()
                    ? Pending.of(Optional.empty())
                    : letter(parent, wish, found.get()).map(Optional::of));
        });
    }

    private Pending<Letter> letter(PledgeRegister.Partner parent, Letter.Wish wish, Decided decided) {
        long turn = around.timerMillis() / PAGE_MILLIS;
        List<Address> unnamed = new ArrayList<>(decided.unnamed());
        unnamed.remove(parent.pledge().address());
        around.view().spec().voting().founders().forEach(founder -> unnamed.remove(Bond.founding(founder.validator())));
        return around.readPledges(register -> register.sent(parent.pledge()))
                .then(sent -> around.work(() -> byAccount(parent, decided)).then(all -> {
                    isPaged = Math.max(all.size(), unnamed.size()) > PAGE_ACCOUNTS;
                    return around.work(() -> ChildExit.letter(
                            parent,
                            sent,
                            decided.state(),
                            decided.height(),
                            wish,
                            page(all, turn).flatMap(List::stream).toList(),
                            page(unnamed, turn).toList()));
                }));
    }

    /** A signed choice comes before the one that needs no signature. */
    private List<List<PledgeAct.Choice>> byAccount(PledgeRegister.Partner parent, Decided decided) {
        Map<PublicKey, List<PledgeAct.Choice>> all = new TreeMap<>();
        Stream.concat(
                        choices.all(prefix(parent)).stream(),
                        decided.keys().stream().map(PledgeAct.Choice::same))
                .distinct()
                .forEach(choice -> all.computeIfAbsent(choice.account(), first -> new ArrayList<>())
                        .add(choice));
        return List.copyOf(all.values());
    }

    static <T> Stream<T> page(List<T> all, long turn) {
        int pages = Math.max(1, (all.size() + PAGE_ACCOUNTS - 1) / PAGE_ACCOUNTS);
        return all.stream().skip(turn % pages * PAGE_ACCOUNTS).limit(PAGE_ACCOUNTS);
    }

    private static String prefix(PledgeRegister.Partner parent) {
        return parent.trusted().charter().orElseThrow().rules().addressPrefix();
    }

    /** One replay runs at a time, and its result is kept. */
    private Pending<Optional<Decided>> find(Hash root) {
        if (search.isPresent()) {
            Search last = search.get();
            boolean isStale = last.isInVain() && around.timerMillis() - last.begunMillis() >= RETRY_MILLIS;
            if (last.root().equals(root) && !isStale) {
                return last.result();
            }
            if (!last.result().isDone()) {
                return last.result().always(over -> find(root));
            }
        }
        NetworkSpec spec = around.view().spec();
        Set<PublicKey> keys = new TreeSet<>(spec.membership().admins());
        Pending<Optional<Decided>> result = around.work(() -> StateReplay.atGenesis(spec))
                .then(replay -> {
                    Pending<Optional<Decided>> found = new Pending<>();
                    replay(replay, root, keys, found);
                    return found;
                });
        search = Optional.of(new Search(root, around.timerMillis(), result));
        return result;
    }

    private void replay(StateReplay replay, Hash root, Set<PublicKey> keys, Pending<Optional<Decided>> found) {
        long from = replay.height() + 1;
        Pending<List<Block>> next = around.ask((driver, outcome) -> driver.readBlocks(from, BLOCKS_AT_ONCE, outcome));
        next.then(blocks -> around.work(() -> apply(replay, blocks, root, keys)))
                .whenDone(done -> {
                    if (done.value().filter(Optional::isEmpty).isPresent() && replay.height() >= from) {
                        replay(replay, root, keys, found);
                    } else {
                        found.adopt(done);
                    }
                });
    }

    /** Stops at the block with this root. */
    private static Optional<Decided> apply(StateReplay replay, List<Block> blocks, Hash root, Set<PublicKey> keys) {
        for (Block block : blocks) {
            if (!replay.apply(block)) {
                break;
            }
            block.transactions().forEach(each -> keys.add(each.body().sender()));
            if (block.header().stateRoot().equals(root)) {
                StateTrie state = replay.accounts();
                StoredNames.all(state).forEach(member -> keys.add(member.key()));
                state.treasury().ifPresent(keys::add);
                keys.removeIf(key -> state.account(Address.of(key)).balance().isZero());
                Set<Address> unnamed = new LinkedHashSet<>();
                state.forEach((address, account) -> {
                    if (!account.balance().isZero()) {
                        unnamed.add(address);
                    }
                });
                keys.forEach(key -> unnamed.remove(Address.of(key)));
                return Optional.of(new Decided(state, block.height(), List.copyOf(keys), List.copyOf(unnamed)));
            }
        }
        return Optional.empty();
    }

    /** Keeps a choice that the signers of its account have made, by the decided state or else by the head. */
    Pending<ExitChoice> choose(PledgeRegister.Partner parent, ExitChoice given) {
        Optional<StateView> decided = search.flatMap(Search::found).map(Decided::state);
        return around.work(() -> signed(parent, given))
                .then(choice -> {
                    requireMade(decided.orElse(around.view()::account), choice);
                    return around.work(() -> {
                        choices.put(given);
                        return given;
                    });
                })
                .map(kept -> {
                    changes++;
                    around.wake();
                    return kept;
                });
    }

    private static PledgeAct.Choice signed(PledgeRegister.Partner parent, ExitChoice given) {
        try {
            PledgeAct.Choice choice = ExitChoices.parse(given, prefix(parent));
            if (!choice.isTrulySigned(parent.pledge(), SignatureRule.best())) {
                throw PostFailure.choiceRefused(
                        "a signature is not for this account, payee and parent; sign the choice again");
            }
            return choice;
        } catch (MalformedException e) {
            throw PostFailure.choiceRefused(
                    e.getMessage() + "; the payee is an address of the parent, which begins with " + prefix(parent));
        }
    }

    private static void requireMade(StateView state, PledgeAct.Choice choice) {
        ChildAccount account = ChildAccount.in(state, choice.account());
        if (account.balance().isZero() && !state.member(choice.account()).isKnown()) {
            throw PostFailure.choiceRefused(
                    "this key has no account in this ledger; name the first key of the account");
        }
        // Whether a key without signatures is paid depends on the parent alone.
        if (!choice.approvals().isEmpty() && !account.hasMade(choice, state)) {
            throw PostFailure.choiceRefused(
                    "it needs the signatures of exactly as many of the account's present signers as a payment,"
                            + " ascending by key");
        }
    }
}
