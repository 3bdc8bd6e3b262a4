package org.kindling.protocol.wire;

import org.kindling.protocol.message.Message;
import org.kindling.protocol.schema.EnvelopeMessage;

/** The canonical encoding of messages, which is the payload of a {@link Frame}; {@link MessageReader} decodes it. */
public final class MessageCodec {
    private MessageCodec() {}

    /** All bytes of the message. */
    public static byte[] encode(Message message) {
        return LedgerMessages.encode(message).orElseGet(() -> toSchema(message).toByteArray());
    }

    /** The length of {@link #encode}'s result; a message longer than {@link Frame#PAYLOAD_BYTES_MAX} cannot be sent. */
    public static int size(Message message) {
        return toSchema(message).getSerializedSize();
    }

    private static EnvelopeMessage toSchema(Message message) {
        return message.fold(new EnvelopeWriter(EnvelopeMessage.newBuilder())).build();
    }
}
