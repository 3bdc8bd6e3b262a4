package org.kindling.api;

import static org.kindling.api.ApiRoute.change;
import static org.kindling.api.ApiRoute.get;

import java.util.List;
import org.kindling.api.ApiRoute.Method;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.books.ChargesAnswer;
import org.kindling.api.books.KeptAnswer;
import org.kindling.api.books.MarksAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.RequestsAnswer;
import org.kindling.api.books.SettingAnswer;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.chain.BlocksAnswer;
import org.kindling.api.chain.BranchesAnswer;
import org.kindling.api.chain.CertificateAnswer;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSpaceAnswer;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.file.FilesSummary;
import org.kindling.api.file.RentAnswer;
import org.kindling.api.file.RentRequest;
import org.kindling.api.file.UploadAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.MempoolAnswer;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.api.ledger.SubmitAllAnswer;
import org.kindling.api.ledger.SubmitAllRequest;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.link.BanRequest;
import org.kindling.api.link.BansAnswer;
import org.kindling.api.link.CapsuleAnswer;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.link.KnownPeersAnswer;
import org.kindling.api.link.ManualPeerAnswer;
import org.kindling.api.link.ManualPeerRequest;
import org.kindling.api.link.PeersAnswer;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.pledge.ChildAccountsAnswer;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PartnerPassword;
import org.kindling.api.pledge.PartnersAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.api.pledge.TabsAnswer;
import org.kindling.api.status.ActivityAnswer;
import org.kindling.api.status.FirstStartAnswer;
import org.kindling.api.status.InstructionAnswer;
import org.kindling.api.status.InstructionRequest;
import org.kindling.api.status.MiningAnswer;
import org.kindling.api.status.ProbeAnswer;
import org.kindling.api.status.ProposalRequest;
import org.kindling.api.status.RulesAnswer;
import org.kindling.api.status.StatedTime;
import org.kindling.api.status.StatusAnswer;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.api.topic.TopicAnswer;
import org.kindling.api.topic.TopicsAnswer;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.api.wallet.NotarisationsAnswer;
import org.kindling.api.wallet.WalletsAnswer;

/** The routes of a peer's API. A peer of an earlier release answers 404 or 405 on those that it lacks. */
public final class PeerRoutes {
    public static final ApiRoute<Void, StatusAnswer> STATUS = get("/v1/status", StatusAnswer.class);

    public static final ApiRoute<Void, NetworkAnswer> NETWORK = get("/v1/network", NetworkAnswer.class, "for");

    public static final ApiRoute<Void, ActivityAnswer> ACTIVITY = get("/v1/activity", ActivityAnswer.class);

    public static final ApiRoute<Void, HeadAnswer> HEAD = get("/v1/head", HeadAnswer.class);

    public static final ApiRoute<Void, BlocksAnswer> BLOCKS = get("/v1/blocks", BlocksAnswer.class, "from", "count");

    /** By height on the best chain, or by id on any fork. */
    public static final ApiRoute<Void, BlockAnswer> BLOCK = get("/v1/blocks/{ref}", BlockAnswer.class);

    public static final ApiRoute<Void, BranchesAnswer> BRANCHES = get("/v1/branches", BranchesAnswer.class, "count");

    public static final ApiRoute<Void, FinalityAnswer> FINALITY = get("/v1/finality", FinalityAnswer.class, "count");

    public static final ApiRoute<Void, CertificateAnswer> CERTIFICATE =
            get("/v1/finality/certificate", CertificateAnswer.class);

    public static final ApiRoute<SubmitRequest, SubmitAnswer> SUBMIT =
            change(Method.POST, "/v1/txs", SubmitRequest.class, SubmitAnswer.class);

    /** The same operation as {@link #SUBMIT}, with an array as its body. */
    public static final ApiRoute<SubmitAllRequest, SubmitAllAnswer> SUBMIT_ALL =
            change(Method.POST, "/v1/txs", SubmitAllRequest.class, SubmitAllAnswer.class);

    /** As {@link #SUBMIT_ALL}, but no transaction replaces another or leaves a gap; such a one is {@code not-next}. */
    public static final ApiRoute<SubmitAllRequest, SubmitAllAnswer> SUBMIT_NEXT =
            change(Method.POST, "/v1/txs/next", SubmitAllRequest.class, SubmitAllAnswer.class);

    public static final ApiRoute<Void, TransactionAnswer> TRANSACTION =
            get("/v1/txs/{id}", TransactionAnswer.class, "wait");

    public static final ApiRoute<Void, MempoolAnswer> MEMPOOL =
            get("/v1/mempool", MempoolAnswer.class, "after", "count");

    public static final ApiRoute<Void, AccountAnswer> ACCOUNT = get("/v1/accounts/{address}", AccountAnswer.class);

    /** The transaction in a block that has used a nonce. */
    public static final ApiRoute<Void, TransactionAnswer> NONCE =
            get("/v1/accounts/{address}/nonces/{nonce}", TransactionAnswer.class);

    public static final ApiRoute<Void, MarksAnswer> MARKS =
            get("/v1/marks", MarksAnswer.class, "account", "marks", "sent");
    public static final ApiRoute<Void, HistoryAnswer> HISTORY =
            get("/v1/accounts/{address}/history", HistoryAnswer.class, "kind", "since", "until", "before", "count");

    public static final ApiRoute<Void, StakeAnswer> STAKE =
            get("/v1/stakes/{address}/{validator}", StakeAnswer.class, "partial");

    public static final ApiRoute<Void, MembersAnswer> MEMBERS =
            get("/v1/members", MembersAnswer.class, "partial", "with");

    public static final ApiRoute<Void, MemberAnswer> MEMBER = get("/v1/members/{key}", MemberAnswer.class);

    public static final ApiRoute<Void, ForecastAnswer> FORECAST =
            get("/v1/members/{key}/forecast", ForecastAnswer.class, "role");

    public static final ApiRoute<Void, BooksAnswer> BOOKS = get("/v1/books", BooksAnswer.class);
    public static final ApiRoute<Void, SettingAnswer> SETTING =
            get("/v1/settings/{name}", SettingAnswer.class, "member");
    public static final ApiRoute<Void, ChargesAnswer> CHARGES =
            get("/v1/charges/{key}", ChargesAnswer.class, "booking");
    public static final ApiRoute<Void, KeptAnswer> KEPT = get("/v1/kept", KeptAnswer.class);
    public static final ApiRoute<Void, RequestsAnswer> REQUESTS =
            get("/v1/requests", RequestsAnswer.class, "account", "alive", "before", "count");
    public static final ApiRoute<Void, RequestAnswer> REQUEST = get("/v1/requests/{id}", RequestAnswer.class);

    /** Those of which the account is payer or payee; with {@code alive} only those that are not closed. */
    public static final ApiRoute<Void, TabsAnswer> TABS =
            get("/v1/tabs", TabsAnswer.class, "account", "alive", "before", "count");

    public static final ApiRoute<Void, TabAnswer> TAB = get("/v1/tabs/{id}", TabAnswer.class);
    public static final ApiRoute<Void, PartnersAnswer> PARTNERS = get("/v1/partners", PartnersAnswer.class);

    /** By its id, or the newest one with this name. */
    public static final ApiRoute<Void, PartnerAnswer> PARTNER = get("/v1/partners/{name}", PartnerAnswer.class);

    /** Asks the other ledger for its member with a name. */
    public static final ApiRoute<Void, ForeignMemberAnswer> PARTNER_MEMBER =
            get("/v1/partners/{name}/member", ForeignMemberAnswer.class, "called");

    public static final ApiRoute<Void, ForeignPaymentsAnswer> PARTNER_PAYMENTS =
            get("/v1/partners/{name}/payments", ForeignPaymentsAnswer.class, "account", "transaction", "count");

    public static final ApiRoute<Void, ChildAccountsAnswer> CHILD_ACCOUNTS =
            get("/v1/partners/{name}/accounts", ChildAccountsAnswer.class, "owner");

    /** An encoded {@link org.kindling.protocol.proof.Letter} to carry by hand; it needs no earlier letter. */
    public static final ApiRoute<Void, byte[]> PARTNER_LETTER = get("/v1/partners/{name}/letter", byte[].class)
            .answering("application/octet-stream")
            .withToken();

    /**
     * Takes the letter of another ledger, and answers with that of this one. With {@code after}, the mark of an earlier
     * answer, it waits for news, and is empty if there are none.
     */
    public static final ApiRoute<byte[], byte[]> LETTERS = change(
                    Method.POST, "/v1/letters", byte[].class, byte[].class)
            .asking("after", "upload", "offset", "size")
            .answering("application/octet-stream");

    /** For a peer of another ledger, with the password of the partnership as its bearer token: a member of this one. */
    public static final ApiRoute<Void, ForeignMemberAnswer> LETTERS_MEMBER =
            get("/v1/letters/member", ForeignMemberAnswer.class, "called");

    /** The form in which this ledger stores a password, so that no proof shows it. It changes nothing. */
    public static final ApiRoute<PartnerPassword, PartnerPassword> SEAL_PASSWORD = new ApiRoute<>(
            Method.POST,
            "/v1/sealed-passwords",
            List.of(),
            PartnerPassword.class,
            PartnerPassword.class,
            ApiRoute.JSON,
            /* needsToken= */ false);

    /** In a child ledger: keeps a choice, and passes it to the parent once that pays. */
    public static final ApiRoute<ExitChoice, ExitChoice> EXIT_CHOICE =
            change(Method.POST, "/v1/exit-choices", ExitChoice.class, ExitChoice.class);

    /** Sends a cheque to a linked peer that holds files. */
    public static final ApiRoute<RentRequest, RentAnswer> RENT =
            change(Method.POST, "/v1/rent-cheques", RentRequest.class, RentAnswer.class);

    public static final ApiRoute<Void, StatementAnswer> STATEMENT =
            get("/v1/statement", StatementAnswer.class, "account", "since", "until", "zone", "skip", "count", "dates");

    /** In UTF-16 with tabs, which spreadsheets of every locale split into columns. */
    public static final ApiRoute<Void, byte[]> STATEMENT_CSV = get(
                    "/v1/statement/csv", byte[].class, "account", "since", "until", "zone", "decimal", "dates")
            .answering("text/csv");

    /** For hledger, in UTF-8. */
    public static final ApiRoute<Void, byte[]> STATEMENT_JOURNAL = get(
                    "/v1/statement/journal", byte[].class, "account", "since", "until", "zone", "dates")
            .answering("text/plain");

    /** What {@code kindling verify} needs for a statement; it has all transactions from the first day until now. */
    public static final ApiRoute<Void, byte[]> STATEMENT_PROOF = get(
                    "/v1/statement/proof", byte[].class, "account", "since", "until", "zone", "secret")
            .answering("application/octet-stream");

    public static final ApiRoute<Void, FilesAnswer> FILES = get(
            "/v1/files",
            FilesAnswer.class,
            "ids",
            "owner",
            "attachedTo",
            "sha256",
            "name",
            "state",
            "few",
            "after",
            "count");
    public static final ApiRoute<Void, FileAnswer> FILE = get("/v1/files/{id}", FileAnswer.class);

    /** Supports {@code Range}. It needs the token, because the ledger may be public while its files are not. */
    public static final ApiRoute<Void, byte[]> FILE_CONTENT = get("/v1/files/{id}/content", byte[].class)
            .answering("application/octet-stream")
            .withToken();

    /** Bytes at another offset than the next one are ignored, so an empty body asks where to resume. */
    public static final ApiRoute<byte[], UploadAnswer> FILE_UPLOAD = change(
                    Method.PUT, "/v1/files/{id}/content", byte[].class, UploadAnswer.class)
            .asking("offset");

    public static final ApiRoute<Void, FileSpaceAnswer> FILE_SPACE =
            get("/v1/file-space", FileSpaceAnswer.class, "owner", "bytes");

    /** Begins to verify all stored files and to audit all holders; the status tells when that has ended. */
    public static final ApiRoute<Void, FilesSummary> CHECK_FILES =
            change(Method.POST, "/v1/file-checks", Void.class, FilesSummary.class);

    public static final ApiRoute<Void, TopicsAnswer> TOPICS = get("/v1/topics", TopicsAnswer.class, "after");

    /** With {@code after}, it waits up to two seconds for a post with a higher number. */
    public static final ApiRoute<Void, TopicAnswer> TOPIC = get("/v1/topics/{name}", TopicAnswer.class, "after");

    public static final ApiRoute<Void, PostsAnswer> POSTS =
            get("/v1/topics/{name}/posts", PostsAnswer.class, "after", "count", "size");

    public static final ApiRoute<Void, PeersAnswer> PEERS = get("/v1/peers", PeersAnswer.class);

    public static final ApiRoute<Void, KnownPeersAnswer> KNOWN_PEERS =
            get("/v1/peers/known", KnownPeersAnswer.class, "count");

    public static final ApiRoute<ManualPeerRequest, ManualPeerAnswer> ADD_PEER =
            change(Method.POST, "/v1/peers", ManualPeerRequest.class, ManualPeerAnswer.class);

    public static final ApiRoute<Void, ManualPeerAnswer> REMOVE_PEER =
            change(Method.DELETE, "/v1/peers/{endpoint}", Void.class, ManualPeerAnswer.class);

    public static final ApiRoute<Void, DiscoveryAnswer> DISCOVERY = get("/v1/discovery", DiscoveryAnswer.class);

    public static final ApiRoute<Void, CapsuleAnswer> CAPSULE = get("/v1/capsule", CapsuleAnswer.class);

    public static final ApiRoute<Void, byte[]> CAPSULE_FILE =
            get("/v1/capsule/file", byte[].class).answering("application/octet-stream");

    /** The network spec, which contains the secret of a private network. */
    public static final ApiRoute<Void, byte[]> SPEC = get("/v1/network/spec", byte[].class)
            .answering("application/octet-stream")
            .withToken();

    public static final ApiRoute<Void, BansAnswer> BANS = get("/v1/bans", BansAnswer.class);

    public static final ApiRoute<BanRequest, BansAnswer> BAN =
            change(Method.POST, "/v1/bans", BanRequest.class, BansAnswer.class);

    public static final ApiRoute<Void, BansAnswer> UNBAN =
            change(Method.DELETE, "/v1/bans/{whom}", Void.class, BansAnswer.class);

    public static final ApiRoute<ProposalRequest, RulesAnswer> PROPOSE =
            change(Method.POST, "/v1/rules/proposals", ProposalRequest.class, RulesAnswer.class);

    public static final ApiRoute<StatedTime, StatedTime> CONFIRM_TIME =
            change(Method.POST, "/v1/time", StatedTime.class, StatedTime.class);

    public static final ApiRoute<Void, FirstStartAnswer> CONFIRM_FIRST_START =
            change(Method.POST, "/v1/first-start", Void.class, FirstStartAnswer.class);

    public static final ApiRoute<Void, MiningAnswer> START_MINING =
            change(Method.POST, "/v1/mining", Void.class, MiningAnswer.class);

    public static final ApiRoute<Void, MiningAnswer> STOP_MINING =
            change(Method.DELETE, "/v1/mining", Void.class, MiningAnswer.class);

    /** {@code mine}, {@code stop-mining}, {@code befriend} or {@code unfriend}, which peers of all releases know. */
    public static final ApiRoute<InstructionRequest, InstructionAnswer> INSTRUCT =
            change(Method.POST, "/v1/instructions/{name}", InstructionRequest.class, InstructionAnswer.class);

    /** Server-sent events; the answer type is that of each event's data. */
    public static final ApiRoute<Void, PeerEvent> EVENTS =
            get("/v1/events", PeerEvent.class, "event").answering("text/event-stream");

    /** Server-sent events of final transactions, which continue after a cursor. */
    public static final ApiRoute<Void, FinalEvent> FINAL_EVENTS = get(
                    "/v1/events/final", FinalEvent.class, "address", "kind", "after", "with")
            .answering("text/event-stream");

    /** An encoded {@link org.kindling.protocol.proof.LedgerProof}. */
    public static final ApiRoute<Void, byte[]> PROOF = get(
                    "/v1/proof",
                    byte[].class,
                    "accounts",
                    "transactions",
                    "since",
                    "electorate",
                    "with",
                    "time",
                    "marks",
                    "topic",
                    "tabs")
            .answering("application/octet-stream");

    public static final ApiRoute<Void, NotarisationsAnswer> NOTARISATIONS =
            get("/v1/notarisations/{hash}", NotarisationsAnswer.class);
    public static final ApiRoute<Void, WalletsAnswer> WALLETS = get("/v1/wallets", WalletsAnswer.class);

    public static final ApiRoute<Void, ProbeAnswer> LIVE = get("/livez", ProbeAnswer.class);

    public static final ApiRoute<Void, ProbeAnswer> READY = get("/readyz", ProbeAnswer.class);

    public static final ApiRoute<Void, String> METRICS =
            get("/metrics", String.class).answering("text/plain");

    public static final ApiRoute<Void, String> DESCRIPTION =
            get("/openapi.yaml", String.class).answering("application/yaml");

    public static final ApiRoute<Void, String> PAGE = get("/", String.class).answering("text/html");

    private PeerRoutes() {}

    /** {@link #NETWORK}, refused if a submission would be refused for its token. Only for peers that name an epoch. */
    public static ApiRoute.Target<Void, NetworkAnswer> networkForSubmitting() {
        return NETWORK.withToken().at().with("for", "submitting");
    }
}
