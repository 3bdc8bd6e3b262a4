package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Transaction;

/** Adds the payload of a transaction to its JSON. */
record PayloadShape(JsonShapes shapes, Transaction transaction, JsonObject shape) implements Payload.Cases<JsonObject> {
    @Override
    public JsonObject transfer(Payload.Transfer transfer) {
        JsonArray payments = new JsonArray();
        for (Payment payment : transfer.payments()) {
            payments.add(new JsonObject()
                    .put("to", shapes.address(payment.to()))
                    .put("amount", payment.amount().units()));
        }
        return shape.put("payments", payments);
    }

    @Override
    public JsonObject inscription(Payload.Inscription inscription) {
        return JsonShapes.reference(transaction, shape)
                .put("recordHex", inscription.content().hex());
    }

    @Override
    public JsonObject notarisation(Payload.Notarisation notarisation) {
        return shape.put("notarised", notarisation.document().hex());
    }

    @Override
    public JsonObject stake(Payload.Stake stake) {
        return shape.put("staked", stake.amount().units())
                .put("validator", stake.validator().hex());
    }

    @Override
    public JsonObject unstake(Payload.Unstake unstake) {
        return shape.put("unstaked", unstake.amount().units())
                .put("validator", unstake.validator().hex());
    }

    @Override
    public JsonObject withdrawal(Payload.Withdrawal withdrawal) {
        return shape.put("withdrawn", withdrawal.amount().units())
                .put("unstakedAt", withdrawal.unstaked().value())
                .put("validator", withdrawal.validator().hex());
    }

    @Override
    public JsonObject goOn(Payload.GoOn goOn) {
        JsonArray absent = new JsonArray();
        goOn.recovery().content().absent().forEach(key -> absent.add(key.hex()));
        return shape.put("goesOnWithout", absent);
    }

    @Override
    public JsonObject join(Payload.Join join) {
        return shape.put("joined", MemberShape.joined(transaction.body().sender(), join));
    }

    @Override
    public JsonObject changeMember(Payload.ChangeMember change) {
        return shape.put("memberChange", MemberShape.change(change.change()));
    }
}
