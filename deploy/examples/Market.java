import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.kindling.api.topic.FinalPost;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.payment.Paid;
import org.kindling.client.topic.Topic;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.proof.WalletLink;

/**
 * One member's copy of a market without an operator: {@code deploy/examples/run market}.
 *
 * <p>The first taker wins an offer, pays, and posts the payment, which the seller proves. It stores nothing, and may be
 * killed anywhere and run again: its posts and its payments have ids.
 *
 * <p>It does not hold the price until delivery, check that goods exist, or free an offer whose taker never pays. The
 * validator that makes a block decides which of its takers is first.
 */
@NullMarked
public final class Market {
    private static final Pattern OFFER = Pattern.compile("offer ([a-z]{1,40}) for ([1-9][0-9]{0,8})");
    private static final Pattern TAKE = Pattern.compile("take ([0-9]{1,15})");
    private static final Pattern PAID = Pattern.compile("paid ([0-9]{1,15}) in ([0-9a-f]{64})");

    /** The replicated state, by the number of the offer's post. */
    private final Map<Long, Offer> offers = new TreeMap<>();

    private final Map<Long, String> buyers = new HashMap<>();
    private final Map<Long, Hash> receipts = new HashMap<>();
    private long after;

    private final String name;
    private final String prefix;
    private final String address;
    private final VerifiedClient client;
    private final Topic topic;

    private record Offer(long number, String seller, String item, long cents) {}

    private Market(WalletLink link, String name, Wallet wallet) throws IOException {
        this.name = name;
        client = VerifiedClient.connect(link, wallet);
        topic = client.topic("market");
        prefix = client.charter().rules().addressPrefix();
        address = wallet.address().text(prefix);
    }

    /** The rules. Seller and buyer are the proven senders, the price is the offer's, and any other post is skipped. */
    private boolean apply(FinalPost post) {
        Matcher offer = OFFER.matcher(post.text());
        Matcher take = TAKE.matcher(post.text());
        Matcher paid = PAID.matcher(post.text());
        after = post.number();
        if (offer.matches()) {
            offers.put(after, new Offer(after, post.sender(), offer.group(1), Long.parseLong(offer.group(2))));
        } else if (take.matches() && offers.containsKey(Long.valueOf(take.group(1)))) {
            buyers.putIfAbsent(Long.valueOf(take.group(1)), post.sender());
        } else if (paid.matches() && post.sender().equals(buyers.get(Long.valueOf(paid.group(1))))) {
            receipts.put(Long.valueOf(paid.group(1)), Hash.fromHex(paid.group(2)));
        }
        return true;
    }

    private List<Offer> catchUp() throws IOException {
        topic.read(after, this::apply);
        return List.copyOf(offers.values());
    }

    private CompletableFuture<?> post(String text, String id) {
        System.out.println(name + " posts: " + text);
        return topic.postAsync(text, id);
    }

    /** Its id allows one attempt for each item, so a restart buys no second one. */
    private CompletableFuture<?> take(String item, long centsMax) throws IOException {
        for (Offer offer : catchUp()) {
            if (offer.item().equals(item) && offer.cents() <= centsMax && !buyers.containsKey(offer.number())) {
                return post("take " + offer.number(), "take-" + item);
            }
        }
        System.out.println(name + " finds no " + item + " for up to " + centsMax + " cents");
        return CompletableFuture.completedFuture(false);
    }

    /** It names the offer, so one payment cannot pass for two. */
    private Payload.Booking payment(Offer offer) throws MalformedException {
        Purpose purpose = Purpose.of(Purpose.Kind.PAYMENT, "Market, offer " + offer.number());
        return Payload.Booking.to(Address.parse(prefix, offer.seller()), Amount.of(offer.cents()), purpose);
    }

    private void payWhatIsWon() throws IOException, MalformedException {
        for (Offer offer : catchUp()) {
            if (address.equals(buyers.get(offer.number()))) {
                String id = "market-" + offer.number();
                Paid paid = client.sendOnce(id, payment(offer));
                String pays = paid.isRepetition() ? "has already paid " : "pays ";
                System.out.println(name + " wins the " + offer.item() + ", and " + pays + offer.cents() + " cents");
                if (!receipts.containsKey(offer.number())) {
                    Hash receipt = paid.transaction().orElseThrow();
                    topic.post("paid " + offer.number() + " in " + receipt.hex(), id);
                }
            }
        }
    }

    /** A receipt is only the buyer's word. The seller asks the ledger. */
    private void checkReceipts() throws IOException, MalformedException {
        for (Offer offer : catchUp()) {
            if (offer.seller().equals(address) && receipts.containsKey(offer.number())) {
                Optional<VerifiedClient.Final> proven = client.transaction(receipts.get(offer.number()));
                boolean isPaid = proven.isPresent()
                        && proven.get().body().payload() instanceof Payload.Booking made
                        && made.payments().equals(payment(offer).payments())
                        && made.purpose().equals(payment(offer).purpose());
                String verdict = isPaid ? " has proof of payment for the " : " has no proof of payment, and keeps the ";
                System.out.println(name + verdict + offer.item());
            }
        }
    }

    /** Plays the four of {@code MEMBERS="Anna=SEED Ben=SEED"}, who share nothing but the wallet link {@code LINK}. */
    public static void main(String[] arguments) throws IOException, MalformedException {
        WalletLink link = WalletLink.parse(Objects.requireNonNull(System.getenv("LINK"), "use deploy/examples/run"));
        List<Market> all = new ArrayList<>();
        for (String member : System.getenv("MEMBERS").split(" ", -1)) {
            String[] parts = member.split("=", 2);
            all.add(new Market(link, parts[0], Wallet.of(KeyPair.fromSeed(Bytes.fromHex(parts[1])))));
        }
        Market anna = all.get(0);
        Market ben = all.get(1);
        Market cleo = all.get(2);
        Market dora = all.get(3);

        together(anna.post("offer bicycle for 900", "bicycle"), anna.post("offer piano for 5000", "piano"));
        together(ben.take("bicycle", 1000), cleo.take("bicycle", 950), ben.take("piano", 300));
        // Dora cheats: the receipt for the piano, offer 2, names a final transaction that pays nothing.
        Hash worthless = dora.topic.post("take 2", "take-piano");
        together(dora.post("paid 2 in " + worthless.hex(), "lie"), dora.post("offer bicycle for -5", "nonsense"));
        ben.payWhatIsWon();
        cleo.payWhatIsWon();
        anna.checkReceipts();
    }

    private static void together(CompletableFuture<?>... posts) {
        CompletableFuture.allOf(posts).join();
    }
}
