package org.kindling.protocol.ledger;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import java.util.List;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.membership.KeysCodec;
import org.kindling.protocol.schema.InheritMessage;
import org.kindling.protocol.schema.InheritedKeysMessage;
import org.kindling.protocol.schema.InheritedPartMessage;
import org.kindling.protocol.schema.NamedMemberMessage;
import org.kindling.protocol.schema.OriginMessage;
import org.kindling.protocol.schema.PaymentMessage;

/** Converts what a fork inherits to and from its messages. */
final class InheritanceCodec {
    private InheritanceCodec() {}

    static InheritedPartMessage toSchema(Inheritance.Part part) {
        InheritedPartMessage.Builder out = InheritedPartMessage.newBuilder();
        for (Payment balance : part.balances()) {
            out.addBalances(PaymentMessage.newBuilder()
                    .setTo(schema(balance.to().bytes()))
                    .setAmount(balance.amount().units()));
        }
        for (Inheritance.Member member : part.members()) {
            out.addMembers(NamedMemberMessage.newBuilder()
                    .setKey(schema(member.key().bytes()))
                    .setName(member.name()));
        }
        for (Inheritance.Keys keys : part.keys()) {
            out.addKeys(InheritedKeysMessage.newBuilder()
                    .setAccount(schema(keys.account().bytes()))
                    .setKeys(KeysCodec.toSchema(keys.keys())));
        }
        return out.build();
    }

    static PayloadV2 inherit(InheritMessage in, List<Payment> balances) {
        InheritedPartMessage part = in.getPart();
        return new PayloadV2.Inherit(
                new Inheritance.Part(
                        balances,
                        part.getMembersList().stream()
                                .map(member ->
                                        new Inheritance.Member(new PublicKey(bytes(member.getKey())), member.getName()))
                                .toList(),
                        part.getKeysList().stream()
                                .map(keys -> new Inheritance.Keys(
                                        new PublicKey(bytes(keys.getAccount())), KeysCodec.keys(keys.getKeys())))
                                .toList()),
                in.getSiblingsList().stream().map(hash -> new Hash(bytes(hash))).toList());
    }

    static OriginMessage toSchema(Inheritance inheritance) {
        return OriginMessage.newBuilder()
                .setNetwork(schema(inheritance.network().hash().bytes()))
                .setHeight(inheritance.height().value())
                .setBlock(schema(inheritance.block().bytes()))
                .setRoot(schema(inheritance.root().bytes()))
                .setParts(inheritance.parts())
                .build();
    }

    static Inheritance inheritance(OriginMessage in) {
        return new Inheritance(
                new NetworkId(new Hash(bytes(in.getNetwork()))),
                Height.of(in.getHeight()),
                new Hash(bytes(in.getBlock())),
                new Hash(bytes(in.getRoot())),
                in.getParts());
    }
}
