package org.kindling.protocol.ledger;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import java.util.List;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.membership.KeysCodec;
import org.kindling.protocol.schema.InheritMessage;
import org.kindling.protocol.schema.InheritedEntryMessage;
import org.kindling.protocol.schema.InheritedKeysMessage;
import org.kindling.protocol.schema.InheritedPartMessage;
import org.kindling.protocol.schema.NamedMemberMessage;
import org.kindling.protocol.schema.OriginMessage;

/** Converts what a fork inherits to and from its messages. */
final class InheritanceCodec {
    private InheritanceCodec() {}

    static InheritedPartMessage toSchema(Inheritance.Part part) {
        InheritedPartMessage.Builder out = InheritedPartMessage.newBuilder();
        part.balances().forEach(balance -> out.addBalances(BooksCodec.toSchema(balance)));
        part.members().forEach(member -> out.addMembers(toSchema(member)));
        for (Inheritance.Keys keys : part.keys()) {
            out.addKeys(InheritedKeysMessage.newBuilder()
                    .setAccount(schema(keys.account().bytes()))
                    .setKeys(KeysCodec.toSchema(keys.keys())));
        }
        Inheritance.Books books = part.books();
        books.debts().forEach(debt -> out.addDebts(BooksCodec.toSchema(debt)));
        books.removed().forEach(member -> out.addRemoved(toSchema(member)));
        books.requests().forEach(request -> out.addRequests(BooksCodec.toSchema(request)));
        books.pledges().forEach(act -> out.addPledges(PledgeCodec.toSchema(act)));
        for (Inheritance.Entry entry : books.entries()) {
            out.addEntries(InheritedEntryMessage.newBuilder()
                    .setAddress(schema(entry.address().bytes()))
                    .setValue(entry.value()));
        }
        return out.build();
    }

    private static NamedMemberMessage toSchema(Inheritance.Member member) {
        return NamedMemberMessage.newBuilder()
                .setKey(schema(member.key().bytes()))
                .setName(member.name())
                .build();
    }

    private static List<Inheritance.Member> members(List<NamedMemberMessage> in) {
        return in.stream()
                .map(member -> new Inheritance.Member(new PublicKey(bytes(member.getKey())), member.getName()))
                .toList();
    }

    private static Inheritance.Books books(InheritedPartMessage in) {
        return new Inheritance.Books(
                in.getDebtsList().stream()
                        .map(debt -> new Payment(new Address(bytes(debt.getTo())), Amount.of(debt.getAmount())))
                        .toList(),
                members(in.getRemovedList()),
                in.getRequestsList().stream().map(BooksCodec::request).toList(),
                in.getEntriesList().stream()
                        .map(entry -> new Inheritance.Entry(new Address(bytes(entry.getAddress())), entry.getValue()))
                        .toList(),
                in.getPledgesList().stream().map(PledgeCodec::act).toList());
    }

    static PayloadV2 inherit(InheritMessage in, List<Payment> balances) {
        InheritedPartMessage part = in.getPart();
        return new PayloadV2.Inherit(
                new Inheritance.Part(
                        balances,
                        members(part.getMembersList()),
                        part.getKeysList().stream()
                                .map(keys -> new Inheritance.Keys(
                                        new PublicKey(bytes(keys.getAccount())), KeysCodec.keys(keys.getKeys())))
                                .toList(),
                        books(part)),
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
