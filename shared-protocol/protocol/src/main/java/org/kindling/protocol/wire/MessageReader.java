package org.kindling.protocol.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.schema.EnvelopeMessage;

/**
 * Decodes the payload of a frame.
 *
 * <p>A message of an unknown kind becomes {@link Message.Unknown} with its number and its content as received. That
 * satisfies the canonical rule, because number, length and content have a single encoding; the content itself is not
 * checked, so it is never relayed. Unknown fields in known kinds are refused. Rationale: a protocol change adds a new
 * kind, or raises the version in Hello.
 */
public final class MessageReader {
    private static final CanonicalForm<EnvelopeMessage, Message> FORM = new CanonicalForm<>(
            "message",
            Frame.PAYLOAD_BYTES_MAX,
            EnvelopeMessage.getDefaultInstance(),
            EnvelopeReader::message,
            MessageCodec::encode);

    private MessageReader() {}

    /**
     * Decodes one payload. The array must not change afterwards.
     *
     * @throws MalformedException if the bytes are not exactly one message in canonical form
     */
    public static Message decode(byte[] payload) throws MalformedException {
        if (payload.length > Frame.PAYLOAD_BYTES_MAX) {
            throw new MalformedException(Fault.FRAME_TOO_LARGE, payload.length + " bytes of payload");
        }
        Optional<Message> usual = LedgerMessages.decode(payload);
        if (usual.isPresent()) {
            return usual.get();
        }
        return isOfKnownKind(payload) ? anyOfKnownKind(payload) : unknown(payload);
    }

    /** Decodes a message of any known kind, or names the fault. */
    static Message anyOfKnownKind(byte[] payload) throws MalformedException {
        return FORM.decode(payload);
    }

    private static boolean isOfKnownKind(byte[] payload) throws MalformedException {
        try {
            int kind = WireFormat.getTagFieldNumber(
                    CodedInputStream.newInstance(payload).readTag());
            return EnvelopeMessage.KindCase.forNumber(kind) != null;
        } catch (IOException e) {
            throw new MalformedException(Fault.UNREADABLE, String.valueOf(e.getMessage()), e);
        }
    }

    private static Message unknown(byte[] payload) throws MalformedException {
        CodedInputStream in = CodedInputStream.newInstance(payload);
        try {
            int tag = in.readTag();
            if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                throw new MalformedException(
                        Fault.UNREADABLE, "an unknown kind of message that is not length-delimited");
            }
            Message message = new Message.Unknown(WireFormat.getTagFieldNumber(tag), Bytes.wrap(in.readByteArray()));
            if (!Arrays.equals(payload, MessageCodec.encode(message))) {
                throw new MalformedException(Fault.NOT_CANONICAL, "a message of more than one kind");
            }
            return message;
        } catch (IOException e) {
            throw new MalformedException(Fault.UNREADABLE, String.valueOf(e.getMessage()), e);
        }
    }
}
