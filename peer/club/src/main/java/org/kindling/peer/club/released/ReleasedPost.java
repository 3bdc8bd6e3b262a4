package org.kindling.peer.club.released;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.club.partners.PostDriver;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.ServiceTimers;
import org.kindling.peer.shell.Services;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.Registers;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.peer.shell.pledge.OwnLedger;
import org.kindling.peer.shell.pledge.PostCarrier;
import org.kindling.peer.shell.pledge.PostOffice;
import org.kindling.peer.shell.pledge.PostProvider;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Transaction;

/** Lets a {@link PostOffice} use the driver of the partners. */
@SuppressWarnings({"deprecation", "OptionalUsedAsFieldOrParameterType"})
public final class ReleasedPost implements PostProvider {
    @Override
    public Optional<PostCarrier> of(OwnLedger ledger) {
        return ledger instanceof PeerAccess peer
                ? Services.of(peer).flatMap(all -> all.find(PostDriver.class)).map(Carrier::new)
                : Optional.empty();
    }

    @Override
    public PostCarrier open(
            Context context,
            OwnLedger ledger,
            WayOut wayOut,
            Function<String, SmallFile> files,
            LongSupplier clockMillis) {
        ServiceTimers timers = new ServiceTimers(context.owner(), clockMillis, LongUnaryOperator.identity());
        return new Carrier(new PostDriver(
                new ServiceHost(new LedgerOnly(ledger), context, timers, new Registers(), wayOut, files)));
    }

    private record Carrier(PostDriver driver) implements PostCarrier {
        @Override
        public void start() {
            driver.start();
        }

        @Override
        public void stop() {
            driver.stop();
        }

        @Override
        public void wake() {
            driver.wake();
        }

        @Override
        public Future<Map<Pledge, PostOffice.Contact>> contacts() {
            return driver.contacts().map(all -> {
                Map<Pledge, PostOffice.Contact> contacts = new HashMap<>();
                all.forEach((pledge, each) ->
                        contacts.put(pledge, new PostOffice.Contact(each.last(), each.runsUntil(), each.problem())));
                return contacts;
            });
        }

        @Override
        public Future<Pledge> admit(Hash password) {
            return driver.admit(password);
        }

        @Override
        public Future<byte[]> exchange(byte[] encoded, Optional<Hash> after, boolean isOperator) {
            return driver.exchange(encoded, after, isOperator);
        }

        @Override
        public Future<byte[]> letter(PledgeRegister.Partner partner) {
            return driver.letter(partner);
        }

        @Override
        public Future<ExitChoice> choose(ExitChoice choice) {
            return driver.choose(choice);
        }

        @Override
        public Future<ForeignMemberAnswer> askMember(PledgeRegister.Partner partner, String called) {
            return driver.askMember(partner, called);
        }

        @Override
        public Future<ForeignMemberAnswer> proveMember(PublicKey key, String name) {
            return driver.proveMember(key, name);
        }
    }

    /** The driver uses no more of its peer. */
    private record LedgerOnly(OwnLedger ledger) implements PeerAccess {
        @Override
        public NetworkSpec spec() {
            return ledger.spec();
        }

        @Override
        public <T> Future<T> ask(Function<PeerView, T> question) {
            return ledger.ask(question);
        }

        @Override
        public <T> Future<T> askIndex(Function<Index, T> question) {
            return ledger.askIndex(question);
        }

        @Override
        public Future<Verdict> submit(Transaction transaction) {
            return ledger.submit(transaction);
        }

        @Override
        public NodeId node() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Void> instruct(Instruction instruction) {
            throw new UnsupportedOperationException();
        }

        @Override
        public PeerAccess.Subscription listen(Consumer<Fact> listener) {
            throw new UnsupportedOperationException();
        }

        @Override
        public PeerAccess.Vitals vitals() {
            throw new UnsupportedOperationException();
        }
    }
}
