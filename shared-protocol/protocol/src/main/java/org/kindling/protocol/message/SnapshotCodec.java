package org.kindling.protocol.message;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.schema.ChunkAccountMessage;
import org.kindling.protocol.schema.ChunkMessage;
import org.kindling.protocol.schema.ChunkNameMessage;
import org.kindling.protocol.schema.SnapshotMessage;
import org.kindling.protocol.schema.SnapshotOfferMessage;

/** Converts a {@link SnapshotStep} to and from its message. */
public final class SnapshotCodec {
    private SnapshotCodec() {}

    /** All bytes of a step. */
    public static byte[] encode(SnapshotStep step) {
        return toSchema(step).toByteArray();
    }

    /** A step as part of a larger message. */
    public static SnapshotMessage toSchema(SnapshotStep step) {
        SnapshotMessage.Builder out = SnapshotMessage.newBuilder();
        switch (step) {
            case SnapshotStep.GetOffer request ->
                out.setGetOffer(schema(request.anchor().bytes()));
            case SnapshotStep.Offer offer -> out.setOffer(toSchema(offer));
            case SnapshotStep.GetChunk request -> out.setGetChunk(name(request));
            case SnapshotStep.Chunk chunk -> out.setChunk(toSchema(chunk));
        }
        return out.build();
    }

    private static SnapshotOfferMessage toSchema(SnapshotStep.Offer offer) {
        byte[] signed = offer.work().toByteArray();
        return SnapshotOfferMessage.newBuilder()
                .setAnchor(LedgerCodec.toSchema(offer.anchor().fields()))
                .setCertificate(CertificateCodec.toSchema(offer.certificate()))
                .setBase(LedgerCodec.toSchema(offer.base().fields()))
                .addAllPeaks(toSchema(offer.peaks()))
                .setWork(schema(Bytes.wrap(signed).slice(signed[0] == 0 ? 1 : 0, signed.length)))
                .setFinality(schema(offer.finality()))
                .build();
    }

    private static ChunkMessage toSchema(SnapshotStep.Chunk chunk) {
        ChunkMessage.Builder out =
                ChunkMessage.newBuilder().setName(name(chunk.name())).addAllHalves(toSchema(chunk.halves()));
        for (SnapshotStep.Entry entry : chunk.accounts()) {
            out.addAccounts(ChunkAccountMessage.newBuilder()
                    .setAddress(schema(entry.address().bytes()))
                    .setBalance(entry.account().balance().units())
                    .setNonce(entry.account().nonce()));
        }
        return out.build();
    }

    private static List<ByteString> toSchema(List<Hash> hashes) {
        return hashes.stream().map(hash -> schema(hash.bytes())).toList();
    }

    private static ChunkNameMessage name(SnapshotStep.GetChunk name) {
        return ChunkNameMessage.newBuilder()
                .setBlock(schema(name.block().bytes()))
                .setPath(name.path())
                .build();
    }

    /** Decodes a step nested in a larger message; the caller checks that the whole is canonical. */
    public static SnapshotStep step(SnapshotMessage in) throws MalformedException {
        return switch (in.getStepCase()) {
            case GET_OFFER -> new SnapshotStep.GetOffer(new Hash(bytes(in.getGetOffer())));
            case OFFER -> offer(in.getOffer());
            case GET_CHUNK -> name(in.getGetChunk());
            case CHUNK -> chunk(in.getChunk());
            case STEP_NOT_SET -> throw new MalformedException(Fault.OUT_OF_RANGE, "an empty step of a snapshot");
        };
    }

    private static SnapshotStep offer(SnapshotOfferMessage in) throws MalformedException {
        return new SnapshotStep.Offer(
                LedgerReader.header(in.getAnchor()),
                CertificateCodec.certificate(in.getCertificate()),
                LedgerReader.header(in.getBase()),
                hashes(in.getPeaksList()),
                new BigInteger(1, in.getWork().toByteArray()),
                bytes(in.getFinality()));
    }

    private static SnapshotStep chunk(ChunkMessage in) {
        return new SnapshotStep.Chunk(
                name(in.getName()),
                hashes(in.getHalvesList()),
                in.getAccountsList().stream()
                        .map(entry -> new SnapshotStep.Entry(
                                new Address(bytes(entry.getAddress())),
                                new Account(Amount.of(entry.getBalance()), entry.getNonce())))
                        .toList());
    }

    private static SnapshotStep.GetChunk name(ChunkNameMessage in) {
        return new SnapshotStep.GetChunk(new Hash(bytes(in.getBlock())), in.getPath());
    }

    private static List<Hash> hashes(List<ByteString> in) {
        return in.stream().map(hash -> new Hash(bytes(hash))).toList();
    }
}
