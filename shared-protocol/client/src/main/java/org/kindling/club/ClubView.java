package org.kindling.club;

import java.util.List;
import java.util.Optional;
import org.kindling.api.books.RequestAnswer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** The books with the members and their keys. Accounts are named by their first keys. */
public interface ClubView extends BooksView {

    Optional<PublicKey> treasuryKey();

    /** Present and former ones. */
    List<PublicKey> memberKeys();

    /** Empty for a stranger and a former member. */
    Optional<MemberRole> role(PublicKey key);

    /** The present members without the treasury, machines and spare keys. */
    List<PublicKey> personKeys();

    /** How many administrators must approve a change of roles. */
    int adminsNeeded();

    /** Those of an account at present; its first key, if it has never changed them. */
    AccountKeys keys(PublicKey account);

    /** Whether a removal keeps this key from signing for the account. */
    boolean isBarred(PublicKey signer, PublicKey account);

    /** The member whose removal bars this key, which has no role of its own. */
    Optional<PublicKey> holder(PublicKey key);

    /** Whether a member without a name is or was a promoted administrator, and so may be another one's later key. */
    boolean isPromoted(PublicKey key);

    /** What an account can pay, with its credit. */
    long funds(PublicKey account);

    /** Whether any signer of the account has used this mark, also before a fork. */
    boolean isBooked(PublicKey account, Hash mark);

    default Signers signers(PublicKey account) {
        return keys(account).signers();
    }

    default boolean signsFor(PublicKey key, PublicKey account) {
        return !Signers.KEPT.keys().contains(key) && signers(account).keys().contains(key);
    }

    default boolean isTreasury(PublicKey account) {
        return treasuryKey().equals(Optional.of(account));
    }

    default boolean has(PublicKey key, MemberRole role) {
        return role(key).filter(own -> own.includes(role)).isPresent();
    }

    /** What some signers of this account have agreed to pay, and too few so far. */
    default List<RequestAnswer> begun(PublicKey payer) {
        String address = text(Address.of(payer));
        return requests(Address.of(payer), /* isOnlyAlive= */ true).stream()
                .filter(request -> request.payer().equals(address)
                        && request.waits()
                        && request.cosigned().isPresent())
                .toList();
    }
}
