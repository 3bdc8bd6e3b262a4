package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.MemberFact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.AbsentKey;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.diagnosis.DuplicateNode;
import org.kindling.peer.shell.diagnosis.NoMember;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.peer.shell.disk.HistoryPage;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.protocol.Slug;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Transaction;

/** Converts values to JSON: hashes in hex, addresses in bech32m, amounts as integers, times in ISO 8601. */
public final class JsonShapes {
    private final String addressPrefix;

    public JsonShapes(NetworkSpec spec) {
        this.addressPrefix = spec.addressPrefix();
    }

    String address(Address address) {
        return address.text(addressPrefix);
    }

    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    public static JsonObject status(PeerView view, PeerAccess peer) {
        PeerAccess.Vitals vitals = peer.vitals();
        JsonObject shape = new JsonObject()
                .put(
                        "network",
                        new JsonObject()
                                .put("id", view.network().hex())
                                .put("name", view.spec().name())
                                .put("addressPrefix", view.spec().addressPrefix()))
                .put("node", view.node().hex())
                .put(
                        "endpoints",
                        new JsonArray(view.self().endpoints().stream()
                                .map(Object::toString)
                                .toList()))
                .put("head", head(view))
                .put("finality", FinalityShape.brief(view))
                .put("sync", sync(view.sync()))
                .put("links", view.links().size())
                .put(
                        "mining",
                        vitals.isMining()
                                || view.spec().membership().isOn()
                                        && view.self().content().roles().contains(Role.PRODUCER))
                .put("waiting", view.mempoolSize())
                .put("discovery", discovery(view, peer.connectionFailures()))
                .put("storage", vitals.isStorageFine() ? "fine" : "refuses to write")
                .put("gossipDropped", vitals.gossipDropped())
                .put("strangersRefused", vitals.strangersRefused());
        if (view.spec().membership().isOn()) {
            shape.put("membership", membership(view));
        }
        OwnValidatorShape.of(view).ifPresent(validator -> shape.put("validator", validator));
        LoadShape.of(view, vitals).ifPresent(load -> shape.put("load", load));
        PauseShape.of(view).ifPresent(pause -> shape.put("pause", pause));
        Optional<AbsentKey> absent = peer.absentKey();
        absent.flatMap(key -> key.json(view)).ifPresent(key -> shape.put("missingKey", key));
        ExitShape.own(view, absent).ifPresent(exit -> shape.put("exit", exit));
        peer.duplicateNodeSeen().ifPresent(at -> shape.put("duplicateNode", duplicateNode(at)));
        vitals.storageFailure().ifPresent(failure -> shape.put("storageFailure", storageFailure(failure)));
        peer.diskHealth()
                .ifPresent(disk -> shape.put(
                                "index",
                                DiskShape.index(disk.index(), view.head().height()))
                        .put("repairs", DiskShape.repairs(disk.reports())));
        return shape;
    }

    private static JsonObject membership(PeerView view) {
        JsonObject shape = MemberShape.own(view)
                .put("access", Slug.of(view.spec().membership().access()))
                .put("key", view.self().content().key().hex());
        boolean isRefused = view.membership().refusal().isPresent();
        shape.put(
                "countsAsValidator",
                !isRefused && view.presence(view.ownValidator().key()).isValidator());
        if (view.membership().isJoinPostponed()) {
            shape.put("postponed", true).put("remedy", MemberFact.JoinPostponed.REMEDY);
        }
        NoMember.of(view)
                .ifPresent(refused -> shape.put("words", refused.words()).put("remedy", refused.remedy()));
        return shape;
    }

    private static JsonObject storageFailure(Fact.StorageFailed failure) {
        return new JsonObject()
                .put("reason", Slug.of(failure.cause()))
                .put("words", failure.reason())
                .put("remedy", failure.cause().remedy());
    }

    private static JsonObject duplicateNode(Instant lastSeen) {
        return new JsonObject()
                .put("lastSeen", lastSeen.toString())
                .put("words", DuplicateNode.WORDS)
                .put("remedy", DuplicateNode.REMEDY);
    }

    public static JsonObject network(NetworkSpec spec) {
        return new JsonObject()
                .put("id", spec.id().hex())
                .put("name", spec.name())
                .put("addressPrefix", spec.addressPrefix())
                .put("branch", spec.branch())
                .put("blockReward", spec.blockReward().units())
                .put("feePerKibMin", spec.feePerKibMin().units())
                .put("blockIntervalMillis", spec.blockIntervalMillis())
                .put("genesisTime", time(spec.genesisTimeMillis()))
                .put("genesisSupply", spec.genesisSupply().units())
                .put("membership", MemberShape.rules(spec.membership()));
    }

    public static JsonObject head(PeerView view) {
        PeerView.Head head = view.head();
        return ConfirmationLabel.of(view, head.height(), head.block())
                .on(new JsonObject()
                        .put("height", head.height().value())
                        .put("id", head.block().hex())
                        .put("stateRoot", head.stateRoot().hex())
                        .put("time", time(head.timeMillis()))
                        .put("work", head.work().toString()));
    }

    static JsonObject sync(PeerView.Sync sync) {
        return new JsonObject()
                .put("height", sync.height().value())
                .put("target", sync.target().value())
                .put("caughtUp", sync.isCaughtUp());
    }

    /** Includes the number of bootstrap peers and trackers: a capsule without any is of no use yet. */
    public static JsonObject capsule(Capsule capsule) {
        return new JsonObject()
                .put("capsule", capsule.text())
                .put("doors", capsule.doors().size())
                .put("trackers", capsule.trackers().size());
    }

    public static JsonObject link(PeerView.Link link, long sentBytes) {
        JsonObject shape = new JsonObject()
                .put("node", link.node().hex())
                .put("direction", Slug.of(link.direction()))
                .put("remote", link.remote().toString())
                .put("agent", link.agent())
                .put("height", link.height().value())
                .put("mesh", link.isInMesh())
                .put("since", time(link.sinceMillis()))
                .put("receivedBytes", link.receivedBytes())
                .put("sentBytes", sentBytes);
        return link.pingMillis() == Long.MAX_VALUE ? shape : shape.put("pingMillis", link.pingMillis());
    }

    /** @param failures latest connection failure of each endpoint, tracker and seed that cannot be reached */
    public static JsonObject discovery(PeerView view, Map<String, ConnectionFailure> failures) {
        return neighbourhood(view.neighbourhood(), failures).put("independence", independence(view.independence()));
    }

    private static JsonObject independence(PeerView.Independence independence) {
        JsonArray ways = new JsonArray();
        independence.waysBack().forEach(ways::add);
        return new JsonObject()
                .put("independent", independence.isIndependent())
                .put("reason", Slug.of(independence.reason()))
                .put("words", independence.words())
                .put("waysBack", ways)
                .put("peers", independence.peers())
                .put(
                        "survival",
                        new JsonObject()
                                .put("own", independence.own())
                                .put("ownByGroup", independence.ownByGroup())
                                .put("network", independence.network()));
    }

    private static JsonObject neighbourhood(
            PeerView.Neighbourhood neighbourhood, Map<String, ConnectionFailure> failures) {
        JsonArray sources = new JsonArray();
        for (PeerView.Source source : neighbourhood.sources()) {
            JsonObject shape = new JsonObject()
                    .put("kind", source.kind())
                    .put("name", TrackerUrl.withoutKey(source.name()))
                    .put("standing", Slug.of(source.standing()))
                    .put("state", source.state());
            source.fault().ifPresent(fault -> {
                shape.put("fault", Slug.of(fault.kind()));
                if (!fault.refusal().isEmpty()) {
                    shape.put("refusal", fault.refusal());
                }
            });
            source.cause().ifPresent(cause -> shape.put("cause", Slug.of(cause)));
            if (source.standing() != PeerView.Standing.WORKS) {
                putFailure(shape, failures.get(source.name()));
            }
            sources.add(source.nextTryMillis() == 0 ? shape : shape.put("nextTry", time(source.nextTryMillis())));
        }
        JsonArray refusals = new JsonArray();
        neighbourhood.refusals().forEach(refusal -> refusals.add(refusal(refusal, failures)));
        JsonObject discovery = new JsonObject()
                .put("sources", sources)
                .put("refusals", refusals)
                .put("known", neighbourhood.known())
                .put("remembered", neighbourhood.remembered())
                .put("worthACall", neighbourhood.worthACall())
                .put("trackerCalls", neighbourhood.trackerCalls())
                .put("trackerCallsNeeded", neighbourhood.trackerCallsNeeded());
        if (neighbourhood.trackerNeededMillis() > 0) {
            discovery.put("trackerLastNeeded", time(neighbourhood.trackerNeededMillis()));
        }
        return discovery;
    }

    private static JsonObject refusal(PeerView.Refusal refusal, Map<String, ConnectionFailure> failures) {
        String endpoint = refusal.endpoint().toString();
        JsonObject shape = new JsonObject()
                .put("endpoint", endpoint)
                .put("at", time(refusal.atMillis()))
                .put("reason", refusal.reason())
                .put("remedy", refusal.remedy())
                .put("end", Slug.of(refusal.end().kind()));
        refusal.end().fault().ifPresent(fault -> shape.put("fault", fault.slug()));
        putFailure(shape, failures.get(endpoint));
        return shape;
    }

    /** @param failures latest connection failure of each endpoint */
    public static JsonObject knownPeer(PeerView.KnownPeer known, Map<String, ConnectionFailure> failures) {
        JsonObject shape = new JsonObject()
                .put("endpoint", known.endpoint().toString())
                .put("manual", known.isManual())
                .put("linked", known.isLinked())
                .put("failures", known.failures());
        known.node().ifPresent(node -> shape.put("node", node.hex()));
        if (known.lastLinkedMillis() > 0) {
            shape.put("lastLinked", time(known.lastLinkedMillis()));
        }
        if (known.lastTriedMillis() > 0) {
            shape.put("lastTried", time(known.lastTriedMillis()));
        }
        known.refusal().ifPresent(refusal -> shape.put("refusal", refusal(refusal, failures)));
        return shape;
    }

    public static JsonObject branch(PeerView.Branch branch) {
        return new JsonObject()
                .put("height", branch.height().value())
                .put("id", branch.tip().hex())
                .put("forkHeight", branch.fork().value())
                .put("time", time(branch.timeMillis()))
                .put("work", branch.work().toString())
                .put("applied", branch.isApplied());
    }

    private static void putFailure(JsonObject shape, @Nullable ConnectionFailure failure) {
        if (failure != null) {
            JsonObject content =
                    new JsonObject().put("reason", failure.reason().code()).put("host", failure.host());
            failure.proxy().ifPresent(proxy -> content.put("proxy", proxy.toString()));
            shape.put("failure", content);
        }
    }

    public JsonObject header(BlockHeader header) {
        JsonObject shape = new JsonObject()
                .put("height", header.height().value())
                .put("id", header.id().hex())
                .put("parent", header.parent().hex())
                .put("time", time(header.timeMillis()))
                .put("transactionCount", header.transactionCount())
                .put("transactionRoot", header.transactionRoot().hex())
                .put("stateRoot", header.stateRoot().hex())
                .put("historyRoot", header.historyRoot().hex())
                .put("producer", address(header.producer()));
        return header.seal().fold(new Seal.Cases<JsonObject>() {
            @Override
            public JsonObject work(Seal.Work work) {
                return shape.put("bits", Integer.toHexString(work.bits()))
                        .put("nonce", Long.toUnsignedString(work.nonce()));
            }

            @Override
            public JsonObject signed(Seal.Signed signed) {
                return shape.put("validator", signed.validator().hex());
            }
        });
    }

    public JsonArray transactions(List<Transaction> transactions) {
        JsonArray list = new JsonArray();
        transactions.forEach(transaction -> list.add(transaction(transaction)));
        return list;
    }

    JsonObject transaction(Transaction transaction) {
        JsonObject shape = new JsonObject()
                .put("id", transaction.id().hex())
                .put("sender", address(transaction.sender()))
                .put("nonce", transaction.body().nonce())
                .put("fee", transaction.body().fee().units())
                .put("expiry", transaction.body().expiry().value())
                .put("sizeBytes", transaction.sizeBytes());
        return transaction.body().payload().fold(new PayloadShape(this, transaction, shape));
    }

    /** @param reference what the payment is for */
    public JsonObject transaction(Transaction transaction, Optional<String> reference) {
        JsonObject shape = transaction(transaction);
        reference.ifPresent(text -> shape.put("reference", text));
        return shape;
    }

    /** Adds the reference that the transaction stores, and the payment it belongs to. */
    static JsonObject reference(Transaction transaction, JsonObject shape) {
        PaymentReference.in(transaction)
                .ifPresent(stored -> shape.put("reference", stored.text())
                        .put("payment", stored.payment().hex()));
        return shape;
    }

    public JsonObject status(TransactionLookup.Status status) {
        if (status instanceof TransactionLookup.Status.Pending pending) {
            return DelayShape.on(transaction(pending.transaction()).put("status", "pending"), pending.delay());
        }
        if (status instanceof TransactionLookup.Status.InBlock settled) {
            TransactionLookup.Place place = settled.place();
            return place.confirmationLabel()
                    .on(transaction(settled.transaction())
                            .put("height", place.height().value())
                            .put("block", place.block().hex())
                            .put("time", time(place.timeMillis())));
        }
        TransactionLookup.Status.Dropped dropped = (TransactionLookup.Status.Dropped) status;
        return new JsonObject()
                .put("id", dropped.id().hex())
                .put("status", "dropped")
                .put("reason", dropped.reason().text())
                .put("fault", dropped.reason().fault().slug())
                .put("nonce", dropped.reason().nonce())
                .put("expiry", dropped.reason().expiry().value());
    }

    /** @param nextNonce the nonce after all pending transactions of this sender up to the first gap */
    public JsonObject account(Address address, Account account, long nextNonce) {
        return new JsonObject()
                .put("address", address(address))
                .put("balance", account.balance().units())
                .put("nonce", account.nonce())
                .put("nextNonce", nextNonce);
    }

    public JsonObject history(Address address, HistoryPage page) {
        JsonArray lines = new JsonArray();
        page.lines().forEach(line -> lines.add(line(line)));
        JsonObject shape = new JsonObject()
                .put("address", address(address))
                .put("indexedTo", page.indexedTo().value())
                .put("lines", lines);
        page.next().ifPresent(next -> shape.put("next", cursor(next)));
        return shape;
    }

    private static String cursor(ChainPosition position) {
        return position.height().value() + "." + position.index();
    }

    private JsonObject line(HistoryLine line) {
        JsonObject shape = new JsonObject()
                .put("height", line.position().height().value())
                .put("time", line.time().toString())
                .put("block", line.header().id().hex())
                .put("kind", Slug.of(line.kind()))
                .put("id", line.subject().hex())
                .put("sent", line.sent().units())
                .put("received", line.received().units())
                .put("cursor", cursor(line.position()));
        line.from().ifPresent(sender -> shape.put("from", address(sender)));
        line.reference().ifPresent(text -> shape.put("reference", text));
        line.transaction().ifPresent(transaction -> reference(transaction, shape));
        if (!line.to().isEmpty()) {
            shape.put("to", new JsonArray(line.to().stream().map(this::address).toList()));
        }
        return shape;
    }

    public static JsonObject fact(Fact fact) {
        JsonObject fields = new JsonObject();
        fact.fields().forEach(field -> fields.put(field.key(), field.value()));
        return new JsonObject()
                .put("verb", fact.verb())
                .put("level", Slug.of(fact.level()))
                .put("fields", fields);
    }
}
