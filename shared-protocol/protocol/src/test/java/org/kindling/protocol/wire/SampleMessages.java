package org.kindling.protocol.wire;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.RuleSamples;
import org.kindling.protocol.ledger.SecondRulesSamples;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.ValidatorDistances;
import org.kindling.protocol.traversal.TraversalSamples;

/** One message of each kind, by the name of its golden vector. */
final class SampleMessages {
    private SampleMessages() {}

    static Map<String, Message> all() {
        Map<String, Message> all = new LinkedHashMap<>();
        session(all);
        discovery(all);
        gossip(all);
        sync(all);
        all.put("unknown", new Message.Unknown(4711, Bytes.fromHex("0badcafe")));
        return all;
    }

    private static void session(Map<String, Message> all) {
        all.put(
                "hello",
                new Message.Hello(
                        Message.Hello.VERSION,
                        Samples.spec().id(),
                        Samples.record(1),
                        Samples.tip(),
                        "kindling/0.1.0",
                        Samples.NOW_MILLIS,
                        "203.0.113.9"));
        all.put("goodbye", new Message.Goodbye(Fault.FULL, List.of(Samples.record(2))));
        all.put("ping", new Message.Ping(0x0123456789abcdefL));
        all.put("pong", new Message.Pong(-1));
        all.put(
                "knock",
                new Message.Knock(new NetworkSecret(Samples.hash(20).bytes())
                        .proof(Samples.key(1).publicKey(), Samples.key(2).publicKey(), Optional.empty())));
        Content.Id content = new Content(70_000, Hash.sha256(new byte[1])).id();
        Slice slice = new Slice(1, 2);
        all.put("files-greet", new Message.Files(new FileStep.Greet(true)));
        all.put(
                "files-have",
                new Message.Files(new FileStep.Have(List.of(
                        new FileStep.Claim(content, FileStep.Claim.Extent.ALSO, true, List.of(3, 70_000)),
                        new FileStep.Claim(content, FileStep.Claim.Extent.WHOLE, false, List.of())))));
        all.put("files-get", new Message.Files(new FileStep.Get(content, slice, true)));
        all.put(
                "files-data",
                new Message.Files(new FileStep.Delivery(content, slice, Hash.ZERO.bytes(), Bytes.fromHex("010203"))));
        all.put(
                "files-refused",
                new Message.Files(new FileStep.Refused(content, slice, FileStep.Refused.Reason.GIVEN)));
        all.put("files-challenge", new Message.Files(new FileStep.Challenge(content, -2, List.of(0, 9))));
        all.put("files-response", new Message.Files(new FileStep.Response(-2, Hash.sha256(new byte[2]))));
        all.put("files-rent", new Message.Files(rent()));
        all.put("distances", new Message.Distances(new ValidatorDistances(3, Map.of(1L, 0, -2L, 15))));
        all.put("wallet-url", new Message.ServesWallets(new WalletUrl("https://club.example")));
        all.put(
                "carries",
                new Message.Carries(
                        Carrier.of(Samples.spec().id(), Samples.key(1).publicKey(), Samples.key(2), Samples.NOW_MILLIS),
                        true));
    }

    private static void discovery(Map<String, Message> all) {
        all.put("get-peers", new Message.GetPeers(16));
        all.put("peers", new Message.Peers(List.of(Samples.record(3), Samples.record(4)), new Message.Reach(12, 70)));
        all.put("receipt", new Message.Receipt(Samples.reply(Samples.announce()).head()));
        all.put("neighbours", new Message.Neighbours(TraversalSamples.report()));
        all.put("introduce", new Message.Introduce(TraversalSamples.offer()));
        all.put("proposal", new Message.Proposal(RuleSamples.change()));
        SecondRulesSamples.steps().forEach((name, step) -> all.put("snapshot-" + name, new Message.Snapshot(step)));
        all.put("get-spec", new Message.GetSpec());
        all.put("spec", new Message.Spec(Samples.spec()));
    }

    private static void gossip(Map<String, Message> all) {
        all.put(
                "transactions",
                new Message.Transactions(List.of(Samples.transfer(0), Samples.inscription(), Samples.notarisation())));
        all.put("i-have", new Message.IHave(List.of(Samples.hash(1), Samples.hash(2))));
        all.put("i-want", new Message.IWant(List.of(Samples.hash(1))));
        all.put("i-dont-want", new Message.IDontWant(List.of(Samples.hash(2))));
        all.put("graft", new Message.Graft());
        all.put("prune", new Message.Prune(60_000, List.of(Samples.record(5))));
        all.put(
                "compact-block",
                new Message.CompactBlock(
                        Samples.block().header(),
                        Samples.block().transactions().stream()
                                .map(transaction -> Message.CompactBlock.shortId(transaction.id()))
                                .toList(),
                        BlockVotes.NONE));
        all.put(
                "compact-block-votes",
                new Message.CompactBlock(
                        Samples.votingBlock().header(),
                        List.of(),
                        Samples.votingBlock().votes()));
        all.put(
                "compact-block-vote-ids",
                new Message.CompactBlock(
                        Samples.votingBlock().header(),
                        List.of(),
                        BlockVotes.NONE,
                        List.of(Samples.vote(5, 6).shortId())));
        all.put(
                "short-gossip",
                new Message.ShortGossip(List.of(Samples.vote(5, 6).shortId(), -1L), List.of(7L), 32));
        all.put("pong-clock", new Message.Pong(-1, Samples.NOW_MILLIS));
        all.put("votes", new Message.Votes(List.of(Samples.vote(5, 6), Samples.vote(6, 7))));
        all.put("final", new Message.Final(Samples.certificate()));
        all.put(
                "get-block-transactions",
                new Message.GetBlockTransactions(Samples.block().id(), List.of(0, 2, 8191)));
        all.put(
                "block-transactions",
                new Message.BlockTransactions(Samples.block().id(), List.of(Samples.notarisation())));
    }

    private static void sync(Map<String, Message> all) {
        all.put("get-headers", new Message.GetHeaders(List.of(Samples.hash(3), Samples.hash(4))));
        all.put("headers", new Message.Headers(List.of(Samples.block().header(), Samples.header(2, List.of()))));
        all.put("get-blocks", new Message.GetBlocks(List.of(Samples.hash(5))));
        all.put("full-block", new Message.FullBlock(Samples.block()));
        all.put("not-found", new Message.NotFound(List.of(Samples.hash(6))));
    }

    private static FileStep.Rent rent() {
        Tab tab = new Tab(
                Samples.key(1).publicKey(),
                Samples.address(2),
                Samples.key(3).publicKey(),
                Amount.of(500),
                Samples.NOW_MILLIS,
                Tab.NOTICE_MILLIS,
                /* serial= */ 0);
        return new FileStep.Rent(tab, Cheque.sign(tab.id(), Amount.of(30), Amount.of(2), Samples.key(3)));
    }
}
