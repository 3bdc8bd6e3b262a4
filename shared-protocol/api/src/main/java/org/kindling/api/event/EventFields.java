package org.kindling.api.event;

import java.util.Map;
import java.util.Optional;
import org.kindling.api.event.EventDetails.AbandonedBranch;
import org.kindling.api.event.EventDetails.AcceptedBlock;
import org.kindling.api.event.EventDetails.AcceptedTransaction;
import org.kindling.api.event.EventDetails.DroppedSubmission;
import org.kindling.api.event.EventDetails.Finalised;
import org.kindling.api.event.EventDetails.Justified;
import org.kindling.api.event.EventDetails.ProducedBlock;
import org.kindling.protocol.crypto.Hash;

/** Parses the fields of an event; a missing or malformed one is an {@link IllegalArgumentException}. */
record EventFields(Map<String, String> fields) {
    EventDetails details(String verb) {
        return switch (verb) {
            case AcceptedBlock.NAME ->
                new AcceptedBlock(
                        number("height"), hash("block"), count("transactions"), Boolean.parseBoolean(text("own")));
            case ProducedBlock.NAME -> new ProducedBlock(number("height"), hash("block"), count("transactions"));
            case AbandonedBranch.NAME -> new AbandonedBranch(number("forkedAt"), count("blocks"), count("returned"));
            case Justified.NAME -> new Justified(number("slot"), number("height"), hash("block"));
            case Finalised.NAME -> new Finalised(number("slot"), number("height"), hash("block"));
            case AcceptedTransaction.NAME -> new AcceptedTransaction(hash("transaction"), count("waiting"));
            case DroppedSubmission.NAME ->
                new DroppedSubmission(hash("transaction"), text("reason"), Optional.ofNullable(fields.get("fault")));
            default -> new EventDetails.Other(verb);
        };
    }

    private String text(String name) {
        String text = fields.get(name);
        if (text == null) {
            throw new IllegalArgumentException("the field " + name + " is missing");
        }
        return text;
    }

    private long number(String name) {
        return Long.parseLong(text(name));
    }

    private int count(String name) {
        return Integer.parseInt(text(name));
    }

    private Hash hash(String name) {
        return Hash.fromHex(text(name));
    }
}
