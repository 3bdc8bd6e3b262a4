package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Presence;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.membership.MembershipRules;

/** Membership as JSON. */
public final class MemberShape {
    /** The role of a key that is no member. */
    public static final String NO_ROLE = "none";

    private MemberShape() {}

    static JsonObject own(PeerView view) {
        PeerView.Membership membership = view.membership();
        JsonObject shape = new JsonObject().put("role", word(membership.role())).put("invited", membership.isInvited());
        membership
                .refusal()
                .ifPresent(fault -> shape.put("refusal", fault.slug())
                        .put("words", fault.text())
                        .put("remedy", fault.remedy()));
        return shape;
    }

    public static JsonObject rules(MembershipRules rules) {
        return new JsonObject()
                .put("access", rules.access().name().toLowerCase(Locale.ROOT))
                .put("adminsNeeded", rules.adminsNeeded());
    }

    public static JsonObject member(PeerView view, PublicKey key) {
        PeerView.MemberKey known = view.memberKey(key);
        JsonObject shape = new JsonObject()
                .put("key", key.hex())
                .put("node", NodeId.of(key).hex())
                .put("address", Address.of(key).text(view.spec().addressPrefix()))
                .put("role", word(known.role()))
                .put("changes", known.changes())
                .put("admitted", known.admitted())
                .put("withdrawn", known.isWithdrawn());
        return view.spec().membership().isOn() ? shape.mergeIn(presence(view.presence(key))) : shape;
    }

    private static JsonObject presence(Presence presence) {
        JsonObject shape = new JsonObject()
                .put("countsAsValidator", presence.isValidator())
                .put("contact", Slug.of(presence.contact()))
                .put("voting", presence.isVoting());
        presence.carrier().ifPresent(node -> shape.put("carrier", node.hex()));
        presence.carries().ifPresent(validator -> shape.put("carries", validator.hex()));
        presence.endpoint().ifPresent(endpoint -> shape.put("endpoint", endpoint.toString()));
        return presence.lastSeenMillis() > 0
                ? shape.put("lastSeen", JsonShapes.time(presence.lastSeenMillis()))
                : shape;
    }

    public static JsonObject forecast(PeerView view, PublicKey key, Optional<MemberRole> role) {
        Forecast forecast = view.forecast(key, role);
        JsonObject shape = new JsonObject()
                .put("member", member(view, key))
                .put("role", word(role))
                .put("before", word(forecast.before()))
                .put("sequence", forecast.sequence())
                .put("changesValidators", forecast.changesValidators())
                .put(
                        "validators",
                        new JsonArray(forecast.validators().stream()
                                .map(PublicKey::hex)
                                .toList()))
                .put("needed", forecast.needed())
                .put(
                        "absent",
                        new JsonArray(forecast.absent().stream()
                                .map(absent -> member(view, absent))
                                .toList()))
                .put("finalityStalled", forecast.isFinalityStalled());
        forecast.objection()
                .ifPresent(objection ->
                        shape.put("objection", objection.slug()).put("canBeForced", objection.canBeForced()));
        return shape;
    }

    /** The decisions in the mempool. */
    public static JsonArray waiting(PeerView view) {
        JsonArray waiting = new JsonArray();
        if (!view.spec().membership().isOn() || view.mempoolSize() == 0) {
            return waiting;
        }
        for (Transaction transaction : view.mempool(view.mempoolSize())) {
            if (transaction.body().payload() instanceof Payload.ChangeMember decision) {
                MemberChange change = decision.change();
                waiting.add(change(change)
                        .put("sequence", change.content().sequence())
                        .put("id", transaction.id().hex())
                        .put("decision", Base64.getEncoder().encodeToString(MembershipCodec.encode(change))));
            }
        }
        return waiting;
    }

    public static JsonObject invitation(Grant grant) {
        Grant.Content content = grant.content();
        return new JsonObject()
                .put("invitation", content.invitation().hex())
                .put("role", content.role().word())
                .put("uses", content.uses())
                .put("lastHeight", content.last().value())
                .put("name", MemberName.shown(content.name()))
                .put("approvedBy", approvals(grant.approvals()));
    }

    private static String word(Optional<MemberRole> role) {
        return role.map(MemberRole::word).orElse(NO_ROLE);
    }

    static JsonObject joined(PublicKey member, Payload.Join join) {
        Grant.Content content = join.credential().grant().content();
        return new JsonObject()
                .put("member", member.hex())
                .put("role", content.role().word())
                .put("invitation", content.invitation().hex())
                .put("name", MemberName.shown(content.name()))
                .put("approvedBy", approvals(join.credential().grant().approvals()));
    }

    static JsonObject change(MemberChange change) {
        return new JsonObject()
                .put("member", change.content().member().hex())
                .put("role", word(change.content().role()))
                .put("approvedBy", approvals(change.approvals()));
    }

    private static JsonArray approvals(List<Recovery.Approval> approvals) {
        return new JsonArray(
                approvals.stream().map(approval -> approval.operator().hex()).toList());
    }
}
