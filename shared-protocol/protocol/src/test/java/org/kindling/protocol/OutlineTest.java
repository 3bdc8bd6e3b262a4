package org.kindling.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.protocol.MalformedAssert.assertRefused;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.SnapshotStep;
import org.kindling.protocol.schema.AnnounceSchema;
import org.kindling.protocol.schema.IdentitySchema;
import org.kindling.protocol.schema.LedgerSchema;
import org.kindling.protocol.schema.LimitsSchema;
import org.kindling.protocol.schema.MessageSchema;
import org.kindling.protocol.schema.TransactionMessage;

class OutlineTest {
    private static final Outline TRANSACTION = Outline.of(TransactionMessage.getDescriptor());

    /** Compares the limits in the schema, which decoders apply, with the constants of the value types. */
    @Test
    void everyRepeatedFieldHasTheLimitOfItsType() {
        Map<String, Integer> constants = new TreeMap<>();
        constants.put("TransferMessage.payments", Payload.Transfer.PAYMENTS_MAX);
        constants.put("ContactMessage.urls", PledgeAct.Contact.URLS_MAX);
        constants.put("RemittancesMessage.payments", Remittance.Batch.PAYMENTS_MAX);
        constants.put("ExitBalanceMessage.approvals", Signers.KEYS_MAX);
        constants.put("ExitMessage.balances", PledgeAct.Exit.BALANCES_MAX);
        constants.put("InheritedPartMessage.pledges", Inheritance.Books.PLEDGES_MAX);
        constants.put("BlockMessage.transactions", Block.TRANSACTIONS_MAX);
        constants.put("BlockVotesMessage.cast", BlockVotes.CAST_MAX);
        constants.put("BlockVotesMessage.guilt", BlockVotes.GUILT_MAX);
        constants.put("RuleChangeMessage.approvals", RuleChange.SIGNERS_MAX);
        constants.put("RuleChangeMessage.ready", RuleChange.SIGNERS_MAX);
        constants.put("VotingMessage.founders", Voting.FOUNDERS_MAX);
        constants.put("OperatorsMessage.keys", Voting.Operators.MAX);
        constants.put("RecoveryMessage.approvals", Voting.Operators.MAX);
        constants.put("RecoveryContentMessage.absent", Recovery.ABSENT_MAX);
        constants.put("CertificateMessage.now", Certificate.VOTERS_MAX);
        constants.put("CertificateMessage.before", Certificate.VOTERS_MAX);
        constants.put("CertificateMessage.signatures", Certificate.VOTERS_MAX);
        constants.put("VotesMessage.votes", BlockVotes.CAST_MAX);
        constants.put("NetworkSpecMessage.allocations", NetworkSpec.ALLOCATIONS_MAX);
        constants.put("PeerRecordContentMessage.endpoints", PeerRecord.ENDPOINTS_MAX);
        constants.put("CapsuleMessage.trackers", Capsule.TRACKERS_MAX);
        constants.put("CapsuleMessage.doors", Capsule.DOORS_MAX);
        constants.put("CapsuleFileMessage.records", CapsuleFile.RECORDS_MAX);
        constants.put("GoodbyeMessage.others", Message.OTHERS_MAX);
        constants.put("PeersMessage.records", Message.RECORDS_MAX);
        constants.put("TransactionsMessage.transactions", Message.TRANSACTIONS_MAX);
        constants.put("IHaveMessage.ids", Message.IDS_MAX);
        constants.put("IWantMessage.ids", Message.IDS_MAX);
        constants.put("IDontWantMessage.ids", Message.IDS_MAX);
        constants.put("PruneMessage.others", Message.OTHERS_MAX);
        constants.put("CompactBlockMessage.short_ids", Message.SHORT_IDS_MAX);
        constants.put("CompactBlockMessage.vote_ids", BlockVotes.CAST_MAX);
        constants.put("ShortGossipMessage.have", Message.IDS_MAX);
        constants.put("ShortGossipMessage.want", Message.IDS_MAX);
        constants.put("GetBlockTransactionsMessage.positions", Block.TRANSACTIONS_MAX);
        constants.put("BlockTransactionsMessage.transactions", Block.TRANSACTIONS_MAX);
        constants.put("GetHeadersMessage.locator", Message.LOCATOR_MAX);
        constants.put("HeadersMessage.headers", Message.HEADERS_MAX);
        constants.put("GetBlocksMessage.ids", Message.BLOCKS_ASKED_MAX);
        constants.put("NotFoundMessage.ids", Message.IDS_MAX);
        constants.put("MembershipRulesMessage.admins", MembershipRules.ADMINS_MAX);
        constants.put("GrantMessage.approvals", MembershipRules.NEEDED_MAX);
        constants.put("MemberChangeMessage.approvals", MembershipRules.NEEDED_MAX);
        constants.put("InvitationMessage.approvals", MembershipRules.NEEDED_MAX);
        constants.put("SignersMessage.keys", Signers.KEYS_MAX);
        constants.put("TransactionMessage.approvals", Signers.KEYS_MAX);
        constants.put("KeyRecoveryMessage.approvals", MembershipRules.NEEDED_MAX);
        constants.put("InheritMessage.siblings", PayloadV2.Inherit.SIBLINGS_MAX);
        constants.put("InheritedPartMessage.balances", Inheritance.Part.BALANCES_MAX);
        constants.put("InheritedPartMessage.members", Inheritance.Part.MEMBERS_MAX);
        constants.put("InheritedPartMessage.keys", Inheritance.Part.KEYS_MAX);
        constants.put("InheritedPartMessage.debts", Inheritance.Part.BALANCES_MAX);
        constants.put("InheritedPartMessage.removed", Inheritance.Part.MEMBERS_MAX);
        constants.put("InheritedPartMessage.requests", Inheritance.Books.REQUESTS_MAX);
        constants.put("InheritedPartMessage.entries", Inheritance.Part.BALANCES_MAX);
        constants.put("BookingMessage.payments", Payload.Transfer.PAYMENTS_MAX);
        constants.put("AskMessage.shares", Payload.Transfer.PAYMENTS_MAX);
        constants.put("SnapshotOfferMessage.peaks", Long.SIZE);
        constants.put("ChunkMessage.halves", 2);
        constants.put("ChunkMessage.accounts", SnapshotStep.Chunk.ACCOUNTS_MAX);

        assertThat(limitsOfTheSchema()).isEqualTo(constants);
    }

    @ParameterizedTest
    @CsvSource({
        "0a, UNREADABLE", // no length
        "0a01, UNREADABLE", // shorter than its length
        "0affffffff0f, UNREADABLE", // a length of 2^32 − 1
        "80808080808080808080, UNREADABLE", // an unterminated tag
        "0a0208, UNREADABLE", // ends inside the body
        "0a0320ffff, UNREADABLE", // an unterminated fee
        "08ff01, NOT_CANONICAL", // the body as a number
        "1200120012, NOT_CANONICAL", // two signatures
        "12000a00, NOT_CANONICAL", // the signature first
        "0a021000, ''", // valid structure; values are not checked here
        "2a00, NOT_CANONICAL", // an unknown field
        "00, NOT_CANONICAL" // field number zero
    })
    void structureIsCheckedBeforeParsing(String hex, String fault) throws Exception {
        byte[] bytes = Bytes.fromHex(hex).toArray();

        if (fault.isEmpty()) {
            TRANSACTION.check(bytes);
        } else {
            assertRefused(Fault.valueOf(fault), () -> TRANSACTION.check(bytes));
        }
    }

    @Test
    void theDescriptorSetGivesTheSameOutlinesAsTheGeneratedClasses() throws Exception {
        for (FileDescriptor file : List.of(
                LedgerSchema.getDescriptor(),
                IdentitySchema.getDescriptor(),
                MessageSchema.getDescriptor(),
                AnnounceSchema.getDescriptor())) {
            for (Descriptor message : file.getMessageTypes()) {
                Class<?> type = Class.forName(file.getOptions().getJavaPackage() + "." + message.getName());

                assertThat(SchemaOutlines.of(type).orElseThrow())
                        .as(message.getName())
                        .usingRecursiveComparison()
                        .isEqualTo(Outline.of(message));
            }
        }
    }

    private static Map<String, Integer> limitsOfTheSchema() {
        Map<String, Integer> limits = new TreeMap<>();
        for (FileDescriptor file : new FileDescriptor[] {
            LedgerSchema.getDescriptor(), IdentitySchema.getDescriptor(), MessageSchema.getDescriptor()
        }) {
            for (Descriptor message : file.getMessageTypes()) {
                message.getFields().stream()
                        .filter(FieldDescriptor::isRepeated)
                        .forEach(list -> limits.put(
                                message.getName() + "." + list.getName(),
                                list.getOptions().getExtension(LimitsSchema.most)));
            }
        }
        return limits;
    }
}
