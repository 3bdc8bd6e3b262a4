// The messages of ledger.proto, identity.proto and proof.proto that a wallet needs. A field is NUMBER NAME TYPE; a
// number as the type is the size of a byte string, * marks a list, and ? a field that a valid message may lack.
// schema.test.js compares them with those files.

export const SCHEMA = /** @type {const} */ ({
  Payment: '1 to 20, 2 amount uint',
  Transfer: '1 payments Payment*, 2 reference string',
  Body: `1 network 32, 2 branch uint, 3 sender 32, 4 nonce uint, 5 fee uint, 6 expiry uint, 7 transfer Transfer?,
    8 inscription bytes?, 9 notarisation 32?, 10 stake Stake?, 11 unstake Stake?, 12 withdrawal Withdrawal?,
    13 recovery Recovery?, 14 join Credential?, 15 memberChange MemberChange?, 16 setKeys AccountKeys?,
    17 recoverKeys KeyRecovery?, 18 ready Empty?, 19 newSecret 32?, 20 inherit Inherit?, 21 rename NamedMember?,
    22 booking Booking?, 23 ask Ask?, 24 answer Answer?, 25 collect Collect?, 26 configure Configure?,
    27 cosign Cosign?, 28 pledging Pledging?, 32 signers Signers?`,
  Transaction: '1 body Body, 2 signature 64?, 3 approvals Approval*, 4 failed bytes?',
  Empty: '',
  Approval: '1 operator 32, 2 signature 64',
  Signers: '1 needed uint, 2 keys 32*',
  AccountKeys: '1 signers Signers, 2 recoveryMillis uint',
  KeyRecovery: '1 content KeyRecoveryContent, 2 approvals Approval*',
  KeyRecoveryContent: '1 network 32, 2 account 32, 3 sequence uint, 4 signers Signers',
  Inherit: '1 part InheritedPart, 2 siblings 32*',
  InheritedPart: `1 balances Payment*, 2 members NamedMember*, 3 keys InheritedKeys*, 4 debts Payment*,
    5 removed NamedMember*, 6 requests Request*, 7 entries InheritedEntry*, 8 pledges PledgeAct*`,
  InheritedEntry: '1 address 20, 2 value uint',
  Purpose: '1 kind uint, 2 category string, 3 reference string',
  Booking: '1 payments Payment*, 2 purpose Purpose, 3 corrects 32?, 4 once 32?',
  Schedule: '1 firstDay uint, 2 zone uint, 3 months uint, 4 periods uint',
  Request: `1 payer 32, 2 payee 20, 3 amount uint, 4 purpose Purpose, 5 schedule Schedule, 6 serial uint,
    7 corrects 32?, 8 once 32?`,
  Share: '1 payer 32, 2 amount uint',
  Ask: '1 shares Share*, 2 purpose Purpose, 3 schedule Schedule, 4 serial uint',
  Answer: '1 request Request, 2 action uint',
  Collect: '1 order Request, 2 first uint, 3 periods uint',
  Configure: '1 setting uint, 2 member 32?, 3 value uint',
  Cosign: '1 account 32, 2 ask Ask?, 3 answer Answer?',
  Pledging: '1 act PledgeAct, 2 free uint',
  PledgeAct: `1 pledge 32?, 2 openTab Tab?, 3 notice Tab?, 4 settle Settle?, 5 open OpenPartnership?, 6 locate Contact?,
    7 send Send?, 8 follow Follow?, 9 report Report?, 10 end Empty?, 11 giveBack Remittances?, 12 exit Exit?,
    13 release Payment?`,
  Tab: '1 payer 32, 2 payee 20, 3 signer 32, 4 amount uint, 5 untilMillis uint, 6 noticeMillis uint, 7 serial uint',
  Settle: '1 tab Tab, 2 paid uint, 3 total uint, 4 amount uint, 5 signature 64?, 6 closes uint',
  Partnership: '1 first 32, 2 second 32, 3 limit uint, 4 noticeMillis uint, 5 silenceMillis uint, 6 serial uint',
  Contact: '1 urls string*',
  OpenPartnership: `1 terms Partnership, 2 role uint, 3 name string, 4 treasury 20, 5 contact Contact, 6 password 32,
    7 evidence bytes?`,
  Remittance: '1 payer 20, 2 payerName string, 3 payee 20, 4 amount uint, 5 reference string',
  Remittances: '1 previous 32?, 2 before uint, 3 payments Remittance*',
  Send: '1 payment Remittance, 2 payeeName string',
  Anchor: '1 validators 32, 2 slot uint',
  Follow: '1 terms Partnership, 2 from Anchor, 3 to Anchor, 4 evidence bytes?',
  Report: `1 root 32, 2 signed Anchor?, 3 timeMillis uint, 4 status uint, 5 confirmed 32?, 6 batch Remittances,
    7 evidence bytes?`,
  ExitBalance: '1 account 32, 2 payee 20, 3 amount uint, 4 approvals Approval*',
  Exit: '1 balances ExitBalance*, 2 evidence bytes?',
  InheritedKeys: '1 account 32, 2 keys AccountKeys',
  NamedMember: '1 key 32, 2 name string',
  Credential: '1 grant Grant, 2 use 64',
  Grant: '1 content GrantContent, 2 approvals Approval*',
  GrantContent: '1 network 32, 2 invitation 32, 3 role uint, 4 uses uint, 5 last uint, 6 name string',
  MemberChange: '1 content MemberChangeContent, 2 approvals Approval*',
  MemberChangeContent: '1 network 32, 2 member 32, 3 role uint, 4 sequence uint, 5 notice uint?',
  Recovery: '1 content RecoveryContent, 2 approvals Approval*',
  RecoveryContent: '1 network 32, 2 branch uint, 3 lastFinal Checkpoint, 4 absent 32*',
  Stake: '1 validator 32, 2 amount uint',
  Withdrawal: '1 validator 32, 2 unstaked uint, 3 amount uint',
  Header: `1 version uint, 2 height uint, 3 parent 32, 4 timeMillis uint, 5 transactionRoot 32,
    6 transactionCount uint, 7 stateRoot 32, 8 historyRoot 32, 9 producer 20, 10 work WorkSeal?, 11 signed Approval?,
    12 ballot Ballot?`,
  WorkSeal: '1 bits fixed32, 2 nonce fixed64',
  Ballot: '1 votes 32, 2 electorate 32, 3 finality 32',
  Spec: `1 name string, 2 genesisTimeMillis uint, 3 addressPrefix string, 4 branch uint, 5 proofOfWork WorkRules?,
    6 blockReward uint, 7 feePerKibMin uint, 8 allocations Payment*, 9 stake Empty?, 10 voting Voting?,
    11 membership MembershipRules?, 12 firstRules RuleSet?, 13 origin bytes?, 14 unit Unit?`,
  WorkRules: '1 blockIntervalMillis uint, 2 genesisBits fixed32, 3 halfLifeMillis uint',
  Voting: `1 slotMillis uint, 2 checkpointSlots uint, 3 stall uint, 4 staking Staking, 5 founders Voter*,
    6 operators Signers?`,
  Staking: '1 least uint, 2 lockedBlocks uint, 3 voteReward uint',
  MembershipRules: '1 access uint, 2 secret 32?, 3 needed uint, 4 admins 32*',
  RuleSet: '1 version uint, 2 idleMillis uint, 3 quotaBytes uint',
  Unit: '1 symbol string, 2 decimals uint',
  Checkpoint: '1 slot uint, 2 block 32',
  VoteContent: '1 network 32, 2 branch uint, 3 source Checkpoint, 4 target Checkpoint',
  Voter: '1 validator 32, 2 weight uint',
  Certificate: '1 content VoteContent, 2 now Voter*, 3 before Voter*, 4 signers bytes, 5 signatures 64*',
  Invitation: '2 seed 32, 3 role uint, 4 uses uint, 5 last uint, 6 name string, 7 approvals Approval*',
  Charter: '1 network 32, 2 rules Spec',
  Proof: `1 version uint, 2 charter Charter?, 3 steps Step*, 4 finality Certified?, 5 header Header,
    6 accounts AccountPath*, 7 transactions Inclusion*`,
  Step: '1 certified Certified?, 2 recovered Recovered?',
  Certified: '1 target Header, 2 certificate Certificate',
  Recovered: '1 recovery Recovery, 2 appointments Appointment*, 3 joins Inclusion*, 4 finality bytes?',
  Appointment: '1 change MemberChange?, 2 member 32?, 3 join Credential?',
  AccountPath: '1 address 20, 2 siblings 32*, 3 end Leaf?',
  Leaf: '1 address 20, 2 balance uint, 3 nonce uint',
  Inclusion: '1 body Body, 2 index uint, 3 siblings 32*, 4 header Header, 5 history 32*',
  WalletLink:
    '1 fingerprint 32, 2 peers string*, 3 slot uint, 4 electorate 32?, 5 network 32?, 6 invitation Invitation?'
});

// The types of the messages follow from that table. Programs that were written for earlier releases must still compile,
// so only a check that declares TYPED_MESSAGES sees them; for any other, a message has any field.

/** @typedef {typeof globalThis extends {TYPED_MESSAGES: true} ? typeof SCHEMA : Record<string, string>} Schema */
/**
 * @template {keyof Schema} Name
 * @typedef {string extends Schema[Name] ? Record<string, any>
 *   : Members<Exclude<Parsed<Schema[Name]>, Optional>> & Partial<Members<Extract<Parsed<Schema[Name]>, Optional>>>
 * } Fields
 */
/**
 * @template Text
 * @typedef {Text extends `${infer First},${infer Rest}` ? Parsed<First> | Parsed<Rest>
 *   : Text extends `${' ' | '\n'}${infer Rest}` ? Parsed<Rest>
 *   : Text extends `${number} ${infer Name} ${infer Type}` ? [Name, Type] : never} Parsed
 */
/** @typedef {[string, `${string}?`]} Optional */
/**
 * @template All
 * @typedef {{[Field in All & [string, string] as Field[0]]: Value<Field[1]>}} Members
 */
/**
 * @template Type
 * @typedef {Type extends `${infer Item}*` ? Value<Item>[] : Type extends `${infer Present}?` ? Value<Present>
 *   : Type extends keyof Schema ? Fields<Type>
 *   : Type extends 'uint' ? number : Type extends 'string' ? string : Uint8Array} Value
 */
