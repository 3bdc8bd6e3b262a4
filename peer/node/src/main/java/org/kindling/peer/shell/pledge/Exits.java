package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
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
import org.kindling.peer.shell.disk.Index;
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
    private final Runnable wake;
    private Optional<Search> search = Optional.empty();
    private long changes;
    private boolean isPaged;

    /**
     * @param keys those that the blocks up to this state name, and that have a balance in it
     * @param unnamed the other addresses with a balance
     */
    private record Decided(StateTrie state, Height height, List<PublicKey> keys, List<Address> unnamed) {}

    private record Search(Hash root, long begunMillis, Future<Optional<Decided>> result) {
        boolean isInVain() {
            return result.failed() || result.succeeded() && result.result().isEmpty();
        }
    }

    Exits(Surroundings around, ExitChoices choices, Runnable wake) {
        this.around = around;
        this.choices = choices;
        this.wake = wake;
    }

    /** It changes whenever the letter does. */
    long version() {
        return changes + (isPaged ? around.now() / PAGE_MILLIS : 0);
    }

    Optional<String> problem() {
        return search.filter(Search::isInVain)
                .map(any -> "the parent pays the balances of a state that is in no block of this peer; start a peer of"
                        + " this ledger that has later blocks");
    }

    /** Empty if this peer lacks the state that the wish names. */
    Future<Optional<Letter>> letter(PledgeRegister.Partner parent, Letter.Wish wish, long timeoutMillis) {
        return find(wish.decided().orElseThrow())
                .timeout(Math.max(1, timeoutMillis), TimeUnit.MILLISECONDS)
                .compose(found -> found.isEmpty()
                        ? Future.succeededFuture(Optional.empty())
                        : letter(parent, wish, found.get()).map(Optional::of));
    }

    private Future<Letter> letter(PledgeRegister.Partner parent, Letter.Wish wish, Decided decided) {
        long turn = around.now() / PAGE_MILLIS;
        return around.ledger()
                .askPledges(register -> register.sent(parent.pledge()))
                .compose(sent -> around.work(() -> byAccount(parent, decided)).compose(all -> {
                    List<Address> unnamed = new ArrayList<>(decided.unnamed());
                    unnamed.remove(parent.pledge().address());
                    around.ledger()
                            .spec()
                            .voting()
                            .founders()
                            .forEach(founder -> unnamed.remove(Bond.founding(founder.validator())));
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

    private static <T> Stream<T> page(List<T> all, long turn) {
        int pages = Math.max(1, (all.size() + PAGE_ACCOUNTS - 1) / PAGE_ACCOUNTS);
        return all.stream().skip(turn % pages * PAGE_ACCOUNTS).limit(PAGE_ACCOUNTS);
    }

    private static String prefix(PledgeRegister.Partner parent) {
        return parent.trusted().charter().orElseThrow().rules().addressPrefix();
    }

    /** One replay runs at a time, and its result is kept. */
    private Future<Optional<Decided>> find(Hash root) {
        if (search.isPresent()) {
            Search last = search.get();
            boolean isStale = last.isInVain() && around.now() - last.begunMillis() >= RETRY_MILLIS;
            if (last.root().equals(root) && !isStale) {
                return last.result();
            }
            if (!last.result().isComplete()) {
                return last.result().transform(over -> find(root));
            }
        }
        NetworkSpec spec = around.ledger().spec();
        Set<PublicKey> keys = new HashSet<>(spec.membership().admins());
        Future<Optional<Decided>> result = around.work(() -> StateReplay.atGenesis(spec))
                .compose(replay -> Future.future(found -> replay(replay, root, keys, found)));
        search = Optional.of(new Search(root, around.now(), result));
        return result;
    }

    private void replay(StateReplay replay, Hash root, Set<PublicKey> keys, Promise<Optional<Decided>> found) {
        long from = replay.height() + 1;
        around.ledger()
                .askIndex(index -> blocks(index, from))
                .compose(blocks -> around.work(() -> apply(replay, blocks, root, keys)))
                .onFailure(found::fail)
                .onSuccess(decided -> {
                    if (decided.isPresent() || replay.height() < from) {
                        found.complete(decided);
                    } else {
                        replay(replay, root, keys, found);
                    }
                });
    }

    private static List<Block> blocks(Index index, long from) {
        return LongStream.rangeClosed(from, Math.min(index.height().value(), from + BLOCKS_AT_ONCE - 1))
                .mapToObj(height -> index.block(Height.of(height)))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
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
    Future<ExitChoice> choose(PledgeRegister.Partner parent, ExitChoice given) {
        Optional<StateView> decided = search.map(Search::result)
                .filter(Future::succeeded)
                .flatMap(Future::result)
                .map(Decided::state);
        return around.work(() -> signed(parent, given))
                .compose(choice -> around.ledger().ask(view -> {
                    requireMade(decided.orElse(view::account), choice);
                    return choice;
                }))
                .compose(choice -> around.work(() -> {
                    choices.put(given);
                    return given;
                }))
                .onSuccess(kept -> {
                    changes++;
                    wake.run();
                });
    }

    private static PledgeAct.Choice signed(PledgeRegister.Partner parent, ExitChoice given) {
        try {
            PledgeAct.Choice choice = ExitChoices.parse(given, prefix(parent));
            if (!choice.isTrulySigned(parent.pledge(), SignatureRule.best())) {
                throw refusal("a signature is not for this account, payee and parent; sign the choice again");
            }
            return choice;
        } catch (MalformedException e) {
            throw refusal(
                    e.getMessage() + "; the payee is an address of the parent, which begins with " + prefix(parent));
        }
    }

    private static void requireMade(StateView state, PledgeAct.Choice choice) {
        ChildAccount account = ChildAccount.in(state, choice.account());
        if (account.balance().isZero() && !state.member(choice.account()).isKnown()) {
            throw refusal("this key has no account in this ledger; name the first key of the account");
        }
        // Whether a key without signatures is paid depends on the parent alone.
        if (!choice.approvals().isEmpty() && !account.hasMade(choice, state)) {
            throw refusal("it needs the signatures of exactly as many of the account's present signers as a payment,"
                    + " ascending by key");
        }
    }

    private static PostFailure refusal(String why) {
        return new PostFailure(PostFailure.Reason.CHOICE_REFUSED, why);
    }
}
