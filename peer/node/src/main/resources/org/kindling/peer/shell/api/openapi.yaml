openapi: 3.0.3
info:
  title: Kindling peer
  version: "1"
  description: >
    The HTTP API of a running peer. Hashes are hex, addresses bech32m, amounts integers, times ISO 8601.
    Reading needs a known Host header only. Changes also need the content of the file api.token as bearer token and a JSON body,
    and are refused from web pages of origins that the operator did not allow. Every path with GET also supports HEAD, and each supports OPTIONS. Errors are RFC 9457 problems with a `fault` code. Any request may also return a problem
    with status 400 (with the header `Prefer: handling=strict` and a query parameter that is not listed here; without that header the parameter is ignored and named in the response header `Ignored-Parameters`), 403 (from another web page), 405 (with another method), 414 or 431 (with a longer URI or longer headers), 421 (under another host name) or 503 (the peer is busy or has stopped, or its index is incomplete; with `Retry-After`).
  license: {name: Apache-2.0, url: "https://www.apache.org/licenses/LICENSE-2.0"}
servers:
  - url: http://127.0.0.1:7080
paths:
  /v1/status:
    get: {operationId: status, summary: "Summary of the peer's state", responses: {"200": {description: "Network, node, head, sync, links, discovery", content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}}}
  /v1/network:
    get: {operationId: network, summary: "The network spec", parameters: [{name: for, in: query, description: "`submitting` demands the token, so that a client learns of a wrong one before it sends anything", schema: {type: string}}], responses: {"200": {description: "Network spec", content: {application/json: {schema: {$ref: "#/components/schemas/Network"}}}}}}
  /v1/peers:
    get: {operationId: peers, summary: "Established links", responses: {"200": {description: "Links", content: {application/json: {schema: {$ref: "#/components/schemas/Peers"}}}}}}
    post:
      operationId: addPeer
      summary: "Add a manual peer: it is dialled now, and again whenever its link ends"
      security: [{token: []}]
      requestBody: {required: true, content: {application/json: {schema: {type: object, required: [endpoint], properties: {endpoint: {type: string, description: "host:port"}}}}}}
      responses:
        "200": {description: "Added", content: {application/json: {schema: {$ref: "#/components/schemas/ManualPeer"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/peers/{endpoint}:
    delete:
      operationId: removePeer
      summary: "Make a manual peer an ordinary one"
      security: [{token: []}]
      parameters:
        - {name: endpoint, in: path, required: true, description: "host:port", schema: {type: string}}
      responses:
        "200": {description: "It is no manual peer", content: {application/json: {schema: {$ref: "#/components/schemas/ManualPeer"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/mining:
    post:
      operationId: startMining
      summary: "Start to produce blocks"
      security: [{token: []}]
      responses:
        "200": {description: "Started", content: {application/json: {schema: {$ref: "#/components/schemas/Mining"}}}}
        "401": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: stopMining
      summary: "Stop producing blocks"
      security: [{token: []}]
      responses:
        "200": {description: "Stopped", content: {application/json: {schema: {$ref: "#/components/schemas/Mining"}}}}
        "401": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/time:
    post:
      operationId: confirmTime
      summary: "Confirm the time, so that the validator may sign far beyond its newest block"
      security: [{token: []}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/StatedTime"}}}}
      responses:
        "200": {description: "The time of the peer, which agrees within a day", content: {application/json: {schema: {$ref: "#/components/schemas/StatedTime"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/first-start:
    post:
      operationId: confirmFirstStart
      summary: "Confirm that the copied key of the validator has never signed, so that it begins"
      security: [{token: []}]
      responses:
        "200": {description: "Taken", content: {application/json: {schema: {$ref: "#/components/schemas/FirstStart"}}}}
        "401": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/peers/known:
    get:
      operationId: knownPeers
      summary: "Known peers: those that the operator or a capsule named first, then by the latest link or failed attempt"
      parameters:
        - {$ref: "#/components/parameters/Count"}
      responses:
        "200": {description: "Known peers", content: {application/json: {schema: {$ref: "#/components/schemas/KnownPeers"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/branches:
    get:
      operationId: branches
      summary: "Recent branches that compete with the best chain, heaviest first"
      parameters:
        - {$ref: "#/components/parameters/Count"}
      responses:
        "200": {description: "Branches", content: {application/json: {schema: {$ref: "#/components/schemas/Branches"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/discovery:
    get: {operationId: discovery, summary: "All sources of peer addresses, each with its state and next attempt", responses: {"200": {description: "Sources", content: {application/json: {schema: {$ref: "#/components/schemas/Discovery"}}}}}}
  /v1/head:
    get: {operationId: head, summary: "The head of the best chain", responses: {"200": {description: "Head", content: {application/json: {schema: {$ref: "#/components/schemas/Head"}}}}}}
  /v1/activity:
    get: {operationId: activity, summary: "Height, links and transactions in the last hour, since the start of the peer", responses: {"200": {description: "Samples, oldest first", content: {application/json: {schema: {$ref: "#/components/schemas/Activity"}}}}}}
  /v1/finality:
    get:
      operationId: finality
      summary: "Final and justified checkpoints, whether further blocks become final, and the validators"
      parameters:
        - {name: count, in: query, description: "maximum number of validators to list, those with most stake first", schema: {type: integer, minimum: 1, maximum: 1000, default: 20}}
      responses:
        "200": {description: "Finality", content: {application/json: {schema: {$ref: "#/components/schemas/FinalityAndVoters"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/blocks:
    get:
      operationId: blocks
      summary: "Headers of the best chain, newest first"
      parameters:
        - {name: from, in: query, description: "highest height to list; default: the head", schema: {type: integer, minimum: 0}}
        - {$ref: "#/components/parameters/Count"}
      responses:
        "200": {description: "Headers", content: {application/json: {schema: {$ref: "#/components/schemas/Blocks"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/blocks/{ref}:
    get:
      operationId: block
      summary: "One block with its transactions"
      parameters:
        - {name: ref, in: path, required: true, description: "height on the best chain, or id on any branch", schema: {type: string}}
      responses:
        "200": {description: "Block", content: {application/json: {schema: {$ref: "#/components/schemas/Block"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
  /v1/txs:
    post:
      operationId: submit
      summary: "Submit a signed transaction"
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - {$ref: "#/components/schemas/Submission"}
                - {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Submission"}}
      responses:
        "202": {description: "On disk here and being sent (LOGGED)", content: {application/json: {schema: {$ref: "#/components/schemas/Submitted"}}}}
        "200":
          description: "Already known: pending here, or in a block of the best chain. For an array: the answers, in the same order, each with its status"
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: "#/components/schemas/Submitted"}
                  - {type: array, items: {oneOf: [{$ref: "#/components/schemas/SubmittedItem"}, {$ref: "#/components/schemas/Problem"}]}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/txs/next:
    post:
      operationId: submitNext
      summary: "Submit signed transactions, as far as they continue the nonces of their senders; the others are not-next"
      security: [{token: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Submission"}}
      responses:
        "200":
          description: "The answers, in the same order, each with its status"
          content:
            application/json:
              schema: {type: array, items: {oneOf: [{$ref: "#/components/schemas/SubmittedItem"}, {$ref: "#/components/schemas/Problem"}]}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/txs/{id}:
    get:
      operationId: transaction
      summary: "Status of a transaction: pending, in a block (with the status of that block), or dropped (submitted here, and void for good or replaced)"
      parameters:
        - {name: wait, in: query, description: "Answer as soon as the transaction is final, and after two seconds at the latest", schema: {type: string, enum: [final]}}
        - {name: id, in: path, required: true, schema: {type: string, pattern: "^[0-9a-f]{64}$"}}
      responses:
        "200": {description: "Transaction", content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/accounts/{address}:
    get:
      operationId: account
      summary: "Balance and nonce"
      parameters:
        - {$ref: "#/components/parameters/Address"}
      responses:
        "200": {description: "Account", content: {application/json: {schema: {$ref: "#/components/schemas/Account"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/accounts/{address}/nonces/{nonce}:
    get:
      operationId: nonce
      summary: "The transaction in a block that has used this nonce; once it is final, no other with the nonce can be made"
      parameters:
        - {$ref: "#/components/parameters/Address"}
        - {name: nonce, in: path, required: true, schema: {type: integer, minimum: 0}}
      responses:
        "200": {description: "Transaction", content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/marks:
    get:
      operationId: marks
      summary: "What has become of marks that an account can use once, such as those of payment ids"
      parameters:
        - {name: account, in: query, required: true, description: "The address of the payer", schema: {type: string}}
        - {name: marks, in: query, description: "At most 48, in hex, separated by commas", schema: {type: string}}
        - {name: sent, in: query, description: "up to 48 ids of transactions of the account, separated by commas", schema: {type: string}}
      responses:
        "200": {description: "Marks", content: {application/json: {schema: {$ref: "#/components/schemas/Marks"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/accounts/{address}/history:
    get:
      operationId: history
      summary: "History of an address, newest first"
      parameters:
        - {$ref: "#/components/parameters/Address"}
        - {name: before, in: query, description: "only older lines: below this height, or before the line with this cursor. With a height or without this parameter, a page continues to the end of its last block", schema: {type: string, pattern: "^[0-9]+([.][0-9]+)?$"}}
        - {name: kind, in: query, description: "only lines of this kind", schema: {type: string, enum: [reward, transaction]}}
        - {name: since, in: query, description: "only lines of blocks from this ISO 8601 date or date-time on; UTC without an offset", schema: {type: string}}
        - {name: until, in: query, description: "only lines of blocks up to this ISO 8601 date, the whole day included, or date-time; UTC without an offset", schema: {type: string}}
        - {$ref: "#/components/parameters/Count"}
      responses:
        "200": {description: "History", content: {application/json: {schema: {$ref: "#/components/schemas/History"}}}}
        "503": {$ref: "#/components/responses/Problem"}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/stakes/{address}/{validator}:
    get:
      operationId: stake
      summary: "What an address has staked on a validator, and what it has unstaked and not withdrawn yet, newest first"
      parameters:
        - {$ref: "#/components/parameters/Address"}
        - {name: validator, in: path, required: true, description: "the validator's key", schema: {type: string, pattern: "^[0-9a-f]{64}$"}}
        - {$ref: "#/components/parameters/Partial"}
      responses:
        "200": {description: "Stake", content: {application/json: {schema: {$ref: "#/components/schemas/Stake"}}}}
        "503": {$ref: "#/components/responses/Problem"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
  /v1/members:
    get: {operationId: members, summary: "Present and former members of a network with members, in the order in which they joined", parameters: [{$ref: "#/components/parameters/Partial"}, {name: with, in: query, description: "While debts are private, a plain member gets only its own accounts; `books` adds the others, without amounts", schema: {type: string}}], responses: {"200": {description: "Members", content: {application/json: {schema: {$ref: "#/components/schemas/Members"}}}}, "400": {$ref: "#/components/responses/Problem"}, "503": {$ref: "#/components/responses/Problem"}}}
  /v1/members/{key}:
    get:
      operationId: member
      summary: "What the ledger says about the key of a member or of an invitation"
      parameters:
        - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/Hash"}}
      responses:
        "200": {description: "The key; a role of none if it is unknown", content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/members/{key}/forecast:
    get:
      operationId: memberForecast
      summary: "What a decision about a member would do, after the decisions that wait at this peer; changes nothing"
      parameters:
        - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/Hash"}}
        - {name: role, in: query, required: true, description: "the new role; none removes a member or withdraws an invitation", schema: {type: string, enum: [none, member, validator, admin, validator-admin]}}
      responses:
        "200": {description: "The forecast", content: {application/json: {schema: {$ref: "#/components/schemas/Forecast"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/books:
    get:
      operationId: books
      summary: "The treasury, what is owed either way, and the settings, in the newest block"
      responses:
        "200": {description: "Totals and settings", content: {application/json: {schema: {$ref: "#/components/schemas/Books"}}}}
  /v1/charges/{key}:
    get:
      operationId: charges
      summary: "What the treasury may take from the account of a member"
      parameters:
        - {name: key, in: path, required: true, description: "the first key of the account", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: booking, in: query, description: "the id of a transaction that has paid it", schema: {$ref: "#/components/schemas/Hash"}}
      responses:
        "200": {description: "In the newest block", content: {application/json: {schema: {$ref: "#/components/schemas/Charges"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/kept:
    get:
      operationId: kept
      summary: "The accounts that the treasury keeps, and the invitations that take them over"
      responses:
        "200": {description: "In the newest block", content: {application/json: {schema: {$ref: "#/components/schemas/Kept"}}}}
  /v1/settings/{name}:
    get:
      operationId: setting
      summary: "A setting, and the votes for a new value"
      parameters:
        - {name: name, in: path, required: true, schema: {type: string, enum: [treasury, credit-limit, private-debts, stall, block-size, reversal-period]}}
        - {name: member, in: query, description: "the key of the member whose limit it is, or of a candidate for the treasury", schema: {$ref: "#/components/schemas/Hash"}}
      responses:
        "200": {description: "The setting", content: {application/json: {schema: {$ref: "#/components/schemas/Setting"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/requests:
    get:
      operationId: requests
      summary: "Requests and standing orders, newest first"
      parameters:
        - {name: account, in: query, description: "only those in which this address is payer or payee", schema: {type: string}}
        - {name: alive, in: query, description: "only those of which something can still be paid", schema: {type: boolean, default: false}}
        - {name: before, in: query, description: "the value of next in the previous page", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: count, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 20}}
      responses:
        "200": {description: "A page", content: {application/json: {schema: {$ref: "#/components/schemas/Requests"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/requests/{id}:
    get:
      operationId: request
      summary: "One request or standing order"
      parameters:
        - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hash"}}
      responses:
        "200": {description: "The request", content: {application/json: {schema: {$ref: "#/components/schemas/Request"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/tabs:
    get:
      operationId: tabs
      summary: "Tabs, newest first"
      parameters:
        - {name: account, in: query, description: "only those of which this address is payer or payee", schema: {type: string}}
        - {name: alive, in: query, description: "only those that are not closed", schema: {type: boolean, default: false}}
        - {name: before, in: query, description: "the value of next in the previous page", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: count, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 20}}
      responses:
        "200": {description: "A page", content: {application/json: {schema: {$ref: "#/components/schemas/Tabs"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/tabs/{id}:
    get:
      operationId: tab
      summary: "One tab"
      parameters:
        - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hash"}}
      responses:
        "200": {description: "The tab", content: {application/json: {schema: {$ref: "#/components/schemas/Tab"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/topics:
    get:
      operationId: topics
      summary: "Topics with final posts, by name"
      parameters:
        - {name: after, in: query, description: "the value of next in the previous page", schema: {type: string}}
      responses:
        "200": {description: "As of the last final block", content: {application/json: {schema: {$ref: "#/components/schemas/Topics"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/topics/{name}:
    get:
      operationId: topic
      summary: "How many final posts a topic has; 0 if it is unknown"
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: after, in: query, description: "wait up to two seconds for a post with a higher number", schema: {type: integer, minimum: 0}}
      responses:
        "200": {description: "As of the last final block", content: {application/json: {schema: {$ref: "#/components/schemas/Topic"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/topics/{name}/posts:
    get:
      operationId: posts
      summary: "Consecutive final posts, oldest first"
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: after, in: query, description: "the number before the first post", schema: {type: integer, minimum: 0, default: 0}}
        - {name: count, in: query, description: "the most posts; long ones end a page sooner", schema: {type: integer, minimum: 0, maximum: 1000, default: 1000}}
        - {name: size, in: query, description: "the proven size of the tree; the page then ends within it, and has a path", schema: {type: integer, minimum: 0}}
      responses:
        "200": {description: "As of the last final block", content: {application/json: {schema: {$ref: "#/components/schemas/Posts"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/partners:
    get:
      operationId: partners
      summary: "The partners, the children and the parent, newest first, also those that have ended"
      responses:
        "200": {description: "All", content: {application/json: {schema: {$ref: "#/components/schemas/Partners"}}}}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/partners/{name}:
    get:
      operationId: partner
      summary: "One other ledger"
      parameters:
        - {$ref: "#/components/parameters/Partner"}
      responses:
        "200": {description: "The partnership", content: {application/json: {schema: {$ref: "#/components/schemas/Partner"}}}}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/partners/{name}/member:
    get:
      operationId: partnerMember
      summary: "Ask the other ledger for its member with a name, and verify the answer"
      parameters:
        - {$ref: "#/components/parameters/Partner"}
        - {name: called, in: query, required: true, description: "the name of a present member", schema: {type: string}}
      responses:
        "200": {description: "The member", content: {application/json: {schema: {$ref: "#/components/schemas/ForeignMember"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/partners/{name}/payments:
    get:
      operationId: partnerPayments
      summary: "Payments to the other ledger, newest first"
      parameters:
        - {$ref: "#/components/parameters/Partner"}
        - {name: account, in: query, description: "only those of this payer", schema: {type: string}}
        - {name: transaction, in: query, description: "only that of this transaction", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: count, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 20}}
      responses:
        "200": {description: "The newest ones", content: {application/json: {schema: {$ref: "#/components/schemas/ForeignPayments"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/partners/{name}/accounts:
    get:
      operationId: childAccounts
      summary: "The accounts of a checked child that have an owner in this ledger"
      parameters:
        - {$ref: "#/components/parameters/Partner"}
        - {name: owner, in: query, description: "only those of this address", schema: {type: string}}
      responses:
        "200": {description: "Oldest first", content: {application/json: {schema: {$ref: "#/components/schemas/ChildAccounts"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/partners/{name}/letter:
    get:
      operationId: partnerLetter
      summary: "A letter to carry to the other ledger by hand. It contains the password of the partnership"
      security: [{token: []}]
      parameters:
        - {$ref: "#/components/parameters/Partner"}
      responses:
        "200": {description: "LetterMessage of proof.proto", content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/letters:
    post:
      operationId: letters
      summary: "Take the letter of another ledger, and answer with that of this one. The public listener needs no token"
      security: [{token: []}]
      parameters:
        - {name: after, in: query, description: "the mark of an earlier answer: waits up to 20 s for news", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: upload, in: query, description: "random, the same for all parts of a letter; only the last part gets a letter as its answer", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: offset, in: query, description: "of this part; each but the last has 1 MiB", schema: {type: integer, minimum: 0}}
        - {name: size, in: query, description: "of the whole letter", schema: {type: integer, minimum: 0}}
      requestBody: {required: true, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
      responses:
        "200": {description: "A letter; empty if the wait brought no news", content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/letters/member:
    get:
      operationId: lettersMember
      summary: "For a peer of another ledger, with the password of the partnership as its bearer token: a member of this one"
      parameters:
        - {name: called, in: query, required: true, description: "the name of a present member", schema: {type: string}}
      responses:
        "200": {description: "The member", content: {application/json: {schema: {$ref: "#/components/schemas/ForeignMember"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/sealed-passwords:
    post:
      operationId: sealPassword
      summary: "The form in which this ledger stores the password of a partnership, so that no proof shows it"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/PartnerPassword"}}}}
      responses:
        "200": {description: "Unchanged, unless the network is private and has version 4 of the rules", content: {application/json: {schema: {$ref: "#/components/schemas/PartnerPassword"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/exit-choices:
    post:
      operationId: exitChoice
      summary: "In a child: keep the choice of an account, and pass it to the parent once that pays"
      security: [{token: []}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ExitChoice"}}}}
      responses:
        "200": {description: "It is on disk", content: {application/json: {schema: {$ref: "#/components/schemas/ExitChoice"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/rent-cheques:
    post:
      operationId: payRent
      summary: "Send a cheque to a linked peer that holds files; that peer does not confirm it"
      security: [{token: []}]
      requestBody: {required: true, content: {application/json: {schema: {type: object, required: [holder, termsHex, cheque], properties: {holder: {type: string, description: "a node id"}, termsHex: {type: string, description: "the encoding of the tab"}, cheque: {type: string, description: "kindling-cheque:…"}}}}}}
      responses:
        "200": {description: "Sent or not", content: {application/json: {schema: {type: object, required: [sent], additionalProperties: false, properties: {sent: {type: boolean, description: "false if the holder is not linked to this peer"}}}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/files:
    get:
      operationId: files
      summary: "Files, oldest first"
      parameters:
        - {name: ids, in: query, description: "up to 100 ids of files, separated by commas", schema: {type: string}}
        - {name: owner, in: query, description: "an address", schema: {type: string}}
        - {name: attachedTo, in: query, description: "up to 100 ids of payments and requests, separated by commas; none for documents", schema: {type: string}}
        - {name: sha256, in: query, schema: {$ref: "#/components/schemas/Hash"}}
        - {name: name, in: query, description: "the name of a file, or of a folder", schema: {type: string}}
        - {name: state, in: query, description: "all includes the erased ones", schema: {type: string, enum: [present, removed, all], default: present}}
        - {name: few, in: query, description: "only those with too few copies", schema: {type: boolean, default: false}}
        - {name: after, in: query, description: "the value of next in the previous page", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: count, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 20}}
      responses:
        "200": {description: "A page", content: {application/json: {schema: {$ref: "#/components/schemas/Files"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/files/{id}:
    get:
      operationId: file
      summary: "One file, in any state"
      parameters:
        - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hash"}}
      responses:
        "200": {description: "The file", content: {application/json: {schema: {$ref: "#/components/schemas/File"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/files/{id}/content:
    get:
      operationId: fileContent
      summary: "The verified bytes of a file, from this peer or from others. The connection ends early if the rest is unavailable"
      security: [{token: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hash"}}
        - {name: Range, in: header, description: "one range of bytes", schema: {type: string}}
        - {name: If-Range, in: header, description: "the ETag, which is the SHA-256 in quotes; with any other value the whole file is sent", schema: {type: string}}
      responses:
        "200": {description: "The file", content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "206": {description: "The range", content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "416": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
    put:
      operationId: uploadFile
      summary: "Continue the upload of a listed file. Bytes at another offset than the next one are ignored, so an empty body asks where to resume"
      security: [{token: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hash"}}
        - {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
      requestBody: {description: "at most 4 MiB", content: {application/octet-stream: {schema: {type: string, format: binary}}}}
      responses:
        "200": {description: "How much the peer has", content: {application/json: {schema: {$ref: "#/components/schemas/Upload"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/file-space:
    get:
      operationId: fileSpace
      summary: "The room for files at this peer"
      parameters:
        - {name: owner, in: query, description: "the first key of an account", schema: {$ref: "#/components/schemas/Hash"}}
        - {name: bytes, in: query, description: "how much that account wants to add", schema: {type: integer, minimum: 0, default: 0}}
      responses:
        "200": {description: "The room", content: {application/json: {schema: {$ref: "#/components/schemas/FileSpace"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/file-checks:
    post:
      operationId: checkFiles
      summary: "Begin to verify all stored files and to audit all holders; files.activity.isChecking in the status tells the end"
      security: [{token: []}]
      responses:
        "200": {description: "Begun", content: {application/json: {schema: {$ref: "#/components/schemas/FilesSummary"}}}}
        "401": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/mempool:
    get:
      operationId: mempool
      summary: "Pending transactions, highest fee first"
      parameters:
        - {name: after, in: query, description: "only transactions after this cursor, the value of next in the previous page. What is pending while all pages are read is in exactly one of them", schema: {type: string, pattern: "^[0-9]+[.][0-9]+$"}}
        - {$ref: "#/components/parameters/Count"}
      responses:
        "200": {description: "Pending transactions", content: {application/json: {schema: {$ref: "#/components/schemas/Mempool"}}}}
        "400": {$ref: "#/components/responses/Problem"}
  /v1/finality/certificate:
    get:
      operationId: certificate
      summary: "The latest proof that a checkpoint is final, for clients that trust the validators but not this peer"
      responses:
        "200": {description: "Proof", content: {application/json: {schema: {$ref: "#/components/schemas/Certificate"}}}}
        "404": {$ref: "#/components/responses/Problem"}
  /v1/capsule:
    get: {operationId: capsule, summary: "A string with which a new peer joins the network, through the bootstrap peers or trackers in it", responses: {"200": {description: "Capsule", content: {application/json: {schema: {$ref: "#/components/schemas/Capsule"}}}}}}
  /v1/network/spec:
    get: {operationId: networkSpec, summary: "The network spec, with the secret of a private network", security: [{token: []}], responses: {"200": {description: "The file network.spec", content: {application/octet-stream: {schema: {type: string, format: binary}}}}, "401": {$ref: "#/components/responses/Problem"}}}
  /v1/capsule/file:
    get: {operationId: capsuleFile, summary: "The capsule with the network spec and signed peer records", responses: {"200": {description: "Capsule file", content: {application/octet-stream: {schema: {type: string, format: binary}}}}, "409": {$ref: "#/components/responses/Problem"}}}
  /v1/instructions/{name}:
    post:
      operationId: instruct
      summary: "Other names of POST and DELETE /v1/mining (mine, stop-mining) and /v1/peers (befriend, unfriend)"
      security: [{token: []}]
      parameters:
        - {name: name, in: path, required: true, schema: {type: string, enum: [mine, stop-mining, befriend, unfriend]}}
      requestBody: {content: {application/json: {schema: {type: object, properties: {endpoint: {type: string, description: "host:port, for befriend and unfriend"}}}}}}
      responses:
        "200": {description: "Accepted", content: {application/json: {schema: {type: object, required: [instruction], properties: {instruction: {type: string}}, additionalProperties: false}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/bans:
    get: {operationId: bans, summary: "The operator's bans", responses: {"200": {description: "Current bans, oldest first", content: {application/json: {schema: {$ref: "#/components/schemas/Bans"}}}}}}
    post:
      operationId: ban
      summary: "Refuse links with a node or host, in both directions, for a time; returns once the ban is on disk"
      security: [{token: []}]
      requestBody: {required: true, content: {application/json: {schema: {type: object, required: [whom, seconds, reason], properties: {whom: {type: string, description: "a node id (40 hex digits), an IP address or a full host name"}, seconds: {type: integer, minimum: 1}, reason: {type: string, maxLength: 200}}}}}}
      responses:
        "200": {description: "All current bans", content: {application/json: {schema: {$ref: "#/components/schemas/Bans"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/bans/{whom}:
    delete:
      operationId: unban
      summary: "Lift a ban; returns once that is on disk"
      security: [{token: []}]
      parameters:
        - {name: whom, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: "The remaining bans", content: {application/json: {schema: {$ref: "#/components/schemas/Bans"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/rules/proposals:
    post:
      operationId: propose
      summary: "Approve a change of the rules, or withdraw an approval by approving the active rules"
      security: [{token: []}]
      requestBody: {required: true, content: {application/json: {schema: {type: object, required: [change], properties: {change: {type: string, description: "Base64 of the canonical encoding"}}}}}}
      responses:
        "200": {description: "The rules and all proposals", content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/events:
    get:
      operationId: events
      summary: "Facts as they happen, as server-sent events"
      parameters: [{name: event, in: query, description: "Only events with these names, separated by commas", schema: {type: string}}]
      responses:
        "200": {description: "id: number of the fact since the start; event: verb; data: the schema Event", content: {text/event-stream: {schema: {type: string}}}}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/events/final:
    get:
      operationId: finalEvents
      summary: "Final transactions in the order of the chain, as server-sent events; the header Last-Event-ID replaces 'after'"
      parameters:
        - {name: address, in: query, description: "Only transactions of these addresses, at most 16, separated by commas", schema: {type: string}}
        - {name: kind, in: query, description: "Only these kinds, separated by commas", schema: {type: string}}
        - {name: after, in: query, description: "The id of an event, or a height; by default the last final block", schema: {type: string}}
        - {name: with, in: query, description: "Separated by commas: `books` keeps `collects` and `pledge` of a payment, in place of `payments`; `movements` says that the client is no library of an earlier release", schema: {type: string}}
      responses:
        "200": {description: "id: the cursor; event: transaction, or position after each batch; data: the schema FinalEvent", content: {text/event-stream: {schema: {type: string}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/proof:
    get:
      operationId: proof
      summary: "Accounts and transactions as of the latest certified block, with the changes of validators that lead to it"
      parameters:
        - {name: accounts, in: query, description: "At most 64 addresses, separated by commas", schema: {type: string}}
        - {name: transactions, in: query, description: "At most 32 ids, separated by commas; those that are not final are left out", schema: {type: string}}
        - {name: since, in: query, description: "The slot of the client's trust; by default 0", schema: {type: integer, minimum: 0}}
        - {name: electorate, in: query, description: "The root of the electorate that the client trusts; without it the proof has the charter", schema: {type: string}}
        - {name: with, in: query, description: "Separated by commas: `evidence` adds what proves an exclusion of validators, `books` the transactions of version 3 of the rules; clients of e06d6fb can read neither", schema: {type: string}}
        - {name: marks, in: query, description: "While debts are private: used marks of the reader, whose entries `accounts` may then name", schema: {type: string}}
        - {name: topic, in: query, description: "While debts are private: a topic with final posts, whose entries `accounts` may then name", schema: {type: string}}
        - {name: tabs, in: query, description: "While debts are private: the `termsHex` of up to 8 tabs of the reader, separated by commas, whose entries `accounts` may then name", schema: {type: string}}
        - {name: time, in: query, description: "The client's clock in Unix milliseconds; at the public listener it confirms the time to a validator that was off", schema: {type: integer, minimum: 0}}
      responses:
        "200": {description: "ProofMessage of proof.proto", content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/notarisations/{hash}:
    get:
      operationId: notarisations
      summary: "The first ten notarisations of a document, oldest first"
      parameters:
        - {name: hash, in: path, required: true, description: "SHA-256 of the file", schema: {type: string, pattern: "^[0-9a-f]{64}$"}}
      responses:
        "200": {description: "Notarisations", content: {application/json: {schema: {$ref: "#/components/schemas/Notarisations"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/statement:
    get:
      operationId: statement
      summary: "The final transactions of a period, with opening and closing balance"
      parameters:
        - {$ref: "#/components/parameters/StatementAccount"}
        - {$ref: "#/components/parameters/StatementSince"}
        - {$ref: "#/components/parameters/StatementUntil"}
        - {$ref: "#/components/parameters/StatementZone"}
        - {$ref: "#/components/parameters/StatementDates"}
        - {name: skip, in: query, description: "rows to leave out at the beginning", schema: {type: integer, minimum: 0, default: 0}}
        - {name: count, in: query, description: "the most rows; all else is that of the whole statement, and the rows of its sums add up to the number of all. Without it, a statement with more than the maximum is refused", schema: {type: integer, minimum: 1, maximum: 20000}}
      responses:
        "200": {description: "The statement", content: {application/json: {schema: {$ref: "#/components/schemas/Statement"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/statement/csv:
    get:
      operationId: statementCsv
      summary: "The statement for a spreadsheet"
      parameters:
        - {$ref: "#/components/parameters/StatementAccount"}
        - {$ref: "#/components/parameters/StatementSince"}
        - {$ref: "#/components/parameters/StatementUntil"}
        - {$ref: "#/components/parameters/StatementZone"}
        - {$ref: "#/components/parameters/StatementDates"}
        - {name: decimal, in: query, description: "the decimal mark of the spreadsheet", schema: {type: string, enum: [point, comma], default: point}}
      responses:
        "200": {description: "UTF-16LE with a byte order mark and tabs", content: {text/csv: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/statement/journal:
    get:
      operationId: statementJournal
      summary: "The statement for hledger"
      parameters:
        - {$ref: "#/components/parameters/StatementAccount"}
        - {$ref: "#/components/parameters/StatementSince"}
        - {$ref: "#/components/parameters/StatementUntil"}
        - {$ref: "#/components/parameters/StatementZone"}
        - {$ref: "#/components/parameters/StatementDates"}
      responses:
        "200": {description: "A journal in UTF-8", content: {text/plain: {schema: {type: string}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/statement/proof:
    get:
      operationId: statementProof
      summary: "What 'kindling verify' needs for a statement: all transactions from the first day until now"
      parameters:
        - {$ref: "#/components/parameters/StatementAccount"}
        - {$ref: "#/components/parameters/StatementSince"}
        - {$ref: "#/components/parameters/StatementUntil"}
        - {$ref: "#/components/parameters/StatementZone"}
        - {name: secret, in: query, description: "answer even if a transaction contains a renewed secret of the network", schema: {type: boolean, default: false}}
      responses:
        "200": {description: "The proof, in chunks", content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/wallets:
    get:
      operationId: wallets
      summary: "Where this peer and linked ones serve wallets"
      responses:
        "200": {description: "URLs", content: {application/json: {schema: {$ref: "#/components/schemas/Wallets"}}}}
  /livez:
    get:
      operationId: livez
      summary: "The peer processes events"
      responses:
        "200": {description: "Alive", content: {application/json: {schema: {$ref: "#/components/schemas/Probe"}}}}
        "503": {$ref: "#/components/responses/Problem"}
  /readyz:
    get:
      operationId: readyz
      summary: "Whether the peer can serve the ledger; no tracker needed"
      responses:
        "200": {description: "Ready", content: {application/json: {schema: {$ref: "#/components/schemas/Probe"}}}}
        "503": {$ref: "#/components/responses/Problem"}
  /metrics:
    get: {operationId: metrics, summary: "Metrics for Prometheus", responses: {"200": {description: "Text format", content: {text/plain: {schema: {type: string}}}}}}
  /openapi.yaml:
    get: {operationId: description, summary: "This document", responses: {"200": {description: "OpenAPI", content: {application/yaml: {schema: {type: string}}}}}}
  /:
    get: {operationId: page, summary: "The status page", responses: {"200": {description: "HTML", content: {text/html: {schema: {type: string}}}}}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  parameters:
    Partial: {name: partial, in: query, description: "while blocks below a snapshot are missing, answer without what stands in them instead of history-missing", schema: {type: boolean, default: false}}
    Address: {name: address, in: path, required: true, description: "bech32m with the network's prefix", schema: {type: string}}
    Partner: {name: name, in: path, required: true, description: "the id of a partnership, or the name of the newest one", schema: {type: string}}
    StatementAccount: {name: account, in: query, description: "an address; the whole club if absent", schema: {type: string}}
    StatementSince: {name: since, in: query, description: "the first day; that of genesis if absent", schema: {type: string, format: date}}
    StatementUntil: {name: until, in: query, description: "the last day; today if absent", schema: {type: string, format: date}}
    StatementZone: {name: zone, in: query, description: "the time zone of all dates, such as Europe/Berlin", schema: {type: string, default: UTC}}
    StatementDates: {name: dates, in: query, description: "bank: a booking counts on the bank's date, unless that year was closed; a period can then gain rows after its end", schema: {type: string, enum: [ledger, bank], default: ledger}}
    Count: {name: count, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
  responses:
    Problem: {description: "RFC 9457", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
  schemas:
    ManualPeer: {type: object, required: [endpoint, manual], additionalProperties: false, properties: {endpoint: {type: string}, manual: {type: boolean}}}
    Mining: {type: object, required: [mining], additionalProperties: false, properties: {mining: {type: boolean}}}
    Hash: {type: string, pattern: "^[0-9a-f]{64}$"}
    Node: {type: string, pattern: "^[0-9a-f]{40}$"}
    Amount: {type: integer, minimum: 0}
    Height: {type: integer, minimum: 0}
    Time: {type: string, pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+Z$"}
    Problem:
      type: object
      required: [type, title, status, detail, fault, reason]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: "for people; may change"}
        fault: {type: string, pattern: "^[a-z-]+$", description: "the kind of error"}
        reason: {type: string, pattern: "^[a-z-]+$", description: "the exact reason; the same as fault, unless that covers several reasons"}
        parameter: {type: string, description: "invalid-parameter: its name, in the path or the query"}
        height: {$ref: "#/components/schemas/Height"}
        target: {type: integer, minimum: 0, description: "syncing, indexing: the height at which that is done"}
        known: {type: integer, minimum: 1, description: "isolated: number of known peers"}
        rival: {type: string, pattern: "^[0-9a-f]{64}$", description: "conflicting-transaction: the waiting one with the same nonce"}
        rivalFee: {type: integer, minimum: 0, description: "conflicting-transaction: its fee"}
        rivalExpiry: {type: integer, minimum: 0, description: "conflicting-transaction: its expiry"}
        missingNonce: {type: integer, minimum: 0, description: "nonce-gap: the nonce to send first"}
        attempt: {type: string, description: "of a refused submission, if the peer has not taken it and will take no copy of it"}
        whom: {type: string, description: "banned: the banned host"}
        until: {$ref: "#/components/schemas/Time"}
      additionalProperties: false
    Event:
      type: object
      description: "the data of one event in /v1/events"
      required: [verb, level, fields]
      properties:
        verb: {type: string, description: "its name, such as accepted-block"}
        level: {type: string, enum: [debug, info, warn, error]}
        fields: {type: object, additionalProperties: {type: string}, description: "its values, all as text"}
      additionalProperties: false
    FinalEvent:
      type: object
      required: [cursor, height]
      properties:
        cursor: {type: string, description: "HEIGHT.INDEX, or HEIGHT for the end of a block; the same at every peer"}
        height: {type: integer, minimum: 0}
        block: {$ref: "#/components/schemas/Hash"}
        time: {type: string, format: date-time}
        kind: {type: string, enum: [payment, notarisation, inscription, stake, keys, administration, request]}
        transaction: {$ref: "#/components/schemas/Transaction"}
        movements: {type: array, items: {$ref: "#/components/schemas/Movement"}, description: "all that the transaction moves, whatever its payload"}
        partial: {type: boolean, description: "true if private debts hide the transaction: the event has only the reader's own movements, and cannot be proven; the sender is their payer, and nonce, fee, expiry and size are 0"}
      additionalProperties: false
    Movement:
      type: object
      required: [kind, amount]
      properties:
        kind: {type: string, description: "payment, fee, stake, stake-returned, reward, inherited or inherited-debt"}
        payer: {type: string, description: "absent if the units come from no account"}
        payee: {type: string, description: "absent if the units go to no account"}
        amount: {$ref: "#/components/schemas/Amount"}
        reference: {type: string, maxLength: 140}
      additionalProperties: false
    Files:
      type: object
      required: [files, height]
      properties:
        files: {type: array, items: {$ref: "#/components/schemas/File"}}
        next: {$ref: "#/components/schemas/Hash"}
        height: {type: integer, minimum: 0, description: "of the last block that the list follows; 0 until the ledger has a file"}
      additionalProperties: false
    File:
      type: object
      required: [id, name, size, sha256, root, owner, ownerKey, transaction, time, state, storedBytes, isWhole, copies, holders, claimed, tooFew]
      properties:
        id: {$ref: "#/components/schemas/Hash"}
        name: {type: string, description: "a relative path with slashes; chosen by the owner, and not unique"}
        size: {type: integer, minimum: 0}
        sha256: {$ref: "#/components/schemas/Hash"}
        root: {type: string, pattern: "^[0-9a-f]{64}$", description: "of its hash tree (BEP 52)"}
        owner: {type: string, description: "an address"}
        ownerKey: {$ref: "#/components/schemas/Hash"}
        attachedTo: {type: string, pattern: "^[0-9a-f]{64}$", description: "the id of a payment or of a request; absent for a document"}
        transaction: {$ref: "#/components/schemas/Hash"}
        time: {$ref: "#/components/schemas/Time"}
        state: {type: string, enum: [present, removed, erased]}
        removal:
          type: object
          required: [by, transaction, time, erasure, restorableByOwner, votes, votesNeeded]
          properties:
            by: {type: string, description: "an address"}
            transaction: {$ref: "#/components/schemas/Hash"}
            time: {$ref: "#/components/schemas/Time"}
            erasure: {$ref: "#/components/schemas/Time"}
            restorableByOwner: {type: boolean}
            votes: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "the administrators that want it erased at once"}
            votesNeeded: {type: integer, minimum: 0}
          additionalProperties: false
        storedBytes: {type: integer, minimum: 0, description: "at this peer"}
        isWhole: {type: boolean}
        copies: {type: integer, minimum: 0, description: "those that this peer has verified, its own included"}
        holders: {type: array, items: {$ref: "#/components/schemas/Node"}, description: "the linked peers that have passed an audit"}
        claimed: {type: integer, minimum: 0, description: "the linked peers that say they have it whole"}
        tooFew: {type: boolean}
        refusal: {$ref: "#/components/schemas/FileObstacle"}
      additionalProperties: false
    FileRecord:
      type: object
      description: "of a record of files: what it asks for. A change has no effect on a file that the sender may not change"
      required: [act, count, files]
      properties:
        act: {type: string, enum: [add, remove, restore, erase]}
        count: {type: integer, minimum: 1}
        attachedTo: {$ref: "#/components/schemas/Hash"}
        files:
          type: array
          description: "the first ten; with their names if they are added"
          items: {type: object, required: [id], properties: {id: {$ref: "#/components/schemas/Hash"}, name: {type: string}}, additionalProperties: false}
      additionalProperties: false
    FileObstacle:
      type: object
      description: "why a peer does not store a file"
      required: [reason, words, remedy]
      properties: {reason: {type: string, enum: [not-storing, share-full, quota-full, disk-full, disk-failed]}, words: {type: string}, remedy: {type: string}}
      additionalProperties: false
    Upload:
      type: object
      required: [received]
      properties: {received: {type: integer, minimum: 0, description: "the offset at which to continue; the size only once the file is verified and on disk"}}
      additionalProperties: false
    FileSpace:
      type: object
      required: [quotaBytes, shareBytes, reserveBytes]
      properties:
        recordBytes: {type: integer, minimum: 0, description: "what the owner's records of files should take at most today without a fee, so that it can still pay"}
        quotaBytes: {type: integer, minimum: 0}
        usedBytes: {type: integer, minimum: 0}
        shareBytes: {type: integer, minimum: 0, description: "what the files of a plain member may take"}
        reserveBytes: {type: integer, minimum: 0, description: "free space that is left to the ledger"}
        owner: {type: object, required: [usedBytes, limitBytes], properties: {usedBytes: {type: integer, minimum: 0}, limitBytes: {type: integer, minimum: 0}}, additionalProperties: false}
        refusal: {$ref: "#/components/schemas/FileObstacle"}
      additionalProperties: false
    FilesSummary:
      type: object
      required: [count, bytes, whole, removed, quotaBytes, usedBytes, copiesMin, tooFew, scarce, activity]
      properties:
        count: {type: integer, minimum: 0, description: "of the files that are not removed"}
        bytes: {type: integer, minimum: 0, description: "their size"}
        whole: {type: integer, minimum: 0, description: "how many of them this peer has"}
        removed: {type: integer, minimum: 0, description: "those that can still be restored"}
        quotaBytes: {type: integer, minimum: 0}
        usedBytes: {type: integer, minimum: 0}
        copiesMin: {type: integer, minimum: 0}
        tooFew: {type: integer, minimum: 0, description: "how many have fewer than copiesMin copies"}
        scarce:
          type: array
          description: "the ten oldest of these"
          items: {type: object, required: [id, name, copies], properties: {id: {$ref: "#/components/schemas/Hash"}, name: {type: string}, copies: {type: integer, minimum: 0}}, additionalProperties: false}
        problem: {$ref: "#/components/schemas/FileObstacle"}
        activity:
          type: object
          description: "counters since the start"
          required: [partners, sentBytes, receivedBytes, auditsPassed, auditsFailed, damaged, isChecking]
          properties:
            partners: {type: integer, minimum: 0, description: "linked peers that exchange files"}
            sentBytes: {type: integer, minimum: 0}
            receivedBytes: {type: integer, minimum: 0}
            auditsPassed: {type: integer, minimum: 0}
            auditsFailed: {type: integer, minimum: 0}
            damaged: {type: integer, minimum: 0, description: "how often a stored file was found damaged or missing"}
            isChecking: {type: boolean}
          additionalProperties: false
      additionalProperties: false
    Notarisations:
      type: object
      required: [document, transactions]
      properties: {document: {$ref: "#/components/schemas/Hash"}, transactions: {type: array, items: {$ref: "#/components/schemas/Standing"}}}
      additionalProperties: false
    StatementItem: {type: object, required: [kind, amount], properties: {kind: {$ref: "#/components/schemas/RowKind"}, category: {type: string}, amount: {type: integer, format: int64, description: "after corrections"}}, additionalProperties: false}
    Statement:
      type: object
      required: [network, scope, symbol, decimals, since, until, zone, opening, closing, rows, sums, months, members]
      properties:
        network: {type: string}
        scope: {type: string, enum: [account, treasury, club]}
        account: {$ref: "#/components/schemas/Party"}
        treasury: {type: string, description: "its address"}
        symbol: {type: string}
        decimals: {type: integer}
        since: {type: string, format: date}
        until: {type: string, format: date}
        zone: {type: string}
        asOf: {type: string, format: date-time, description: "the time of the last final block, while rows may still follow"}
        forkDate: {type: string, format: date, description: "the day on which the network began, if it is a fork"}
        bankDatesAsOf: {type: string, format: date-time, description: "if the bank's dates have moved rows within, into or out of the period: the time of the last one"}
        summary:
          type: object
          description: "of the club and of the treasury"
          required: [income, expenses, ledgers]
          properties:
            income: {type: array, items: {$ref: "#/components/schemas/StatementItem"}}
            expenses: {type: array, items: {$ref: "#/components/schemas/StatementItem"}}
            ledgers:
              type: array
              description: "what the club owes other ledgers; negative if it is owed"
              items: {type: object, required: [account, isChild, opening, closing], properties: {account: {$ref: "#/components/schemas/Party"}, isChild: {type: boolean}, opening: {type: integer, format: int64}, closing: {type: integer, format: int64}}, additionalProperties: false}
          additionalProperties: false
        opening: {type: integer, format: int64, description: "balance less debt; of treasury and club: what the club owes its members"}
        closing: {type: integer, format: int64}
        rows:
          type: array
          items:
            type: object
            required: [time, date, id, part, kind, amount, change, balance, receipts]
            properties:
              time: {type: string, format: date-time}
              date: {type: string, format: date}
              id: {$ref: "#/components/schemas/Hash"}
              part: {type: integer, description: "tells the rows of one transaction apart"}
              kind: {$ref: "#/components/schemas/RowKind"}
              from: {$ref: "#/components/schemas/Party"}
              to: {$ref: "#/components/schemas/Party"}
              amount: {type: integer, format: int64}
              change: {type: integer, format: int64, description: "what the row does to the balance"}
              balance: {type: integer, format: int64}
              category: {type: string}
              reference: {type: string}
              paysSince: {type: string, format: date, description: "the first day of the collected periods"}
              paysUntil: {type: string, format: date}
              reverses: {$ref: "#/components/schemas/RowKind"}
              corrects: {$ref: "#/components/schemas/Hash"}
              request: {$ref: "#/components/schemas/Hash"}
              receipts:
                type: array
                description: "the oldest ten files that are attached to the request or to the transaction"
                items: {type: object, required: [id, name, sha256], properties: {id: {$ref: "#/components/schemas/Hash"}, name: {type: string, description: "without its folders, and shortened"}, sha256: {$ref: "#/components/schemas/Hash"}}, additionalProperties: false}
            additionalProperties: false
        sums:
          type: array
          items:
            type: object
            required: [kind, rows, amount, change]
            properties: {kind: {$ref: "#/components/schemas/RowKind"}, category: {type: string}, rows: {type: integer}, amount: {type: integer, format: int64}, change: {type: integer, format: int64}}
            additionalProperties: false
        months:
          type: array
          items:
            type: object
            required: [month, increase, decrease, closing]
            properties: {month: {type: string}, increase: {type: integer, format: int64}, decrease: {type: integer, format: int64}, closing: {type: integer, format: int64}}
            additionalProperties: false
        members:
          type: array
          description: "in the statement of the club: each account with a balance or a row, except the treasury"
          items:
            type: object
            required: [account, opening, received, paid, closing]
            properties: {account: {$ref: "#/components/schemas/Party"}, opening: {type: integer, format: int64}, received: {type: integer, format: int64}, paid: {type: integer, format: int64}, closing: {type: integer, format: int64}}
            additionalProperties: false
      additionalProperties: false
    Party:
      type: object
      required: [address]
      properties: {address: {type: string}, name: {type: string}, ledger: {type: string, description: "the name of another ledger, if this is the account of the partnership with it"}}
      additionalProperties: false
    RowKind: {type: string, enum: [payment, deposit, withdrawal, dues, expense, correction, write-off, fee, stake, stake-returned, reward]}
    Wallets:
      type: object
      required: [urls]
      properties:
        urls: {type: array, items: {type: string}}
        link: {type: string, description: "opens the network in a wallet"}
        listener:
          type: object
          description: "The public listener of this peer; not told at that listener"
          properties:
            url: {type: string, description: "absent while its certificate names no host"}
            lanUrl: {type: string, description: "with the name that the peer announces in the local network"}
            certifiedUntil: {type: string, format: date-time}
            warning:
              type: object
              required: [words, remedy]
              properties: {words: {type: string}, remedy: {type: string}}
              additionalProperties: false
          additionalProperties: false
      additionalProperties: false
    Unit:
      type: object
      description: "How people write amounts: the last digits of the integer follow the decimal point"
      required: [symbol, decimals]
      properties: {symbol: {type: string}, decimals: {type: integer, minimum: 0}}
      additionalProperties: false
    Probe:
      type: object
      required: [status]
      properties: {status: {type: string, enum: [alive, ready]}}
      additionalProperties: false
    Promise:
      type: string
      enum: [available, justified, final, conflict]
      description: >
        available: on the best chain, but a heavier branch may replace it. justified: more than two thirds of the voting weight voted for it. final: cannot be
        reverted. conflict: a contradicting block is final elsewhere, so nothing can be relied on
    Depth: {type: integer, minimum: 1, description: "blocks from this one to the head, both included"}
    Backing: {type: number, minimum: 0, maximum: 1, description: "share of voting weight whose latest vote is for this block or a descendant; absent in networks without validators, and for final blocks"}
    FinalAt: {type: string, format: date-time, description: "when this peer noticed that the block is final"}
    FinalBefore: {type: string, format: date-time, description: "in place of finalAt: the block was final at this time. The exact time is unknown, because the peer was started or caught up then"}
    Checkpoint:
      type: object
      required: [slot, time, height, block]
      properties:
        slot: {type: integer, minimum: 0}
        time: {$ref: "#/components/schemas/Time"}
        height: {$ref: "#/components/schemas/Height"}
        block: {$ref: "#/components/schemas/Hash"}
      additionalProperties: false
    Finality:
      type: object
      required: [state, words, final, justified, votedLately]
      properties:
        state: {type: string, enum: ["off", works, waiting, stalled, conflict], description: "off: this network has no validators; waiting: this peer is catching up, or waits for a time or a witness of it"}
        words: {type: string, description: "the state as a sentence"}
        final: {$ref: "#/components/schemas/Checkpoint"}
        justified: {$ref: "#/components/schemas/Checkpoint"}
        votedLately: {type: number, minimum: 0, maximum: 1, description: "share of voting weight; more than two thirds make a block final"}
        reason: {type: string, enum: [isolated, validators-offline, resuming], description: "stalled: why. isolated: this peer has no link and receives no votes; resuming: enough validators are online again"}
        whenStalled: {type: string, enum: [wait, leak, operator], description: "stalled: what ends it besides the return of the validators. leak: their loss of weight; operator: a decision of the operators"}
        agreedHeight: {type: integer, minimum: 0, description: "conflict: no block above this height can be relied on"}
        margin: {$ref: "#/components/schemas/Margin"}
        remedies: {type: array, items: {$ref: "#/components/schemas/Remedy"}, description: "what to try, the most harmless step first; absent if all is well"}
      additionalProperties: false
    Margin:
      type: object
      description: "how far the network is from a stall; absent without validators"
      required: [running, missing, unknown, mayFail, words]
      properties:
        running: {type: integer, minimum: 0, description: "how many validators could vote now"}
        missing: {type: array, items: {type: string}, description: "the keys of those that could not"}
        unknown: {type: array, items: {type: string}, description: "the keys of those of which this peer cannot tell"}
        mayFail: {type: integer, minimum: -1, description: "how many more may fail, the heaviest first, if the unknown ones run; -1 if too many are missing"}
        words: {type: string}
      additionalProperties: false
    Remedy:
      type: object
      required: [kind, words, validators]
      properties:
        kind: {type: string, enum: [wait, correct-clock, confirm-clock, link, start-validators, check-validators, take-over, replace-validator, exclude, fork, rejoin], description: "the steps from take-over on cannot be undone"}
        words: {type: string}
        validators: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "those that it concerns"}
      additionalProperties: false
    FirstStart:
      type: object
      required: [wasAwaited]
      properties:
        wasAwaited: {type: boolean, description: "false if the peer did not wait for this, so that nothing has changed"}
      additionalProperties: false
    StatedTime:
      type: object
      required: [time]
      properties:
        time: {$ref: "#/components/schemas/Time"}
      additionalProperties: false
    FinalityAndVoters:
      type: object
      required: [state, words, final, justified, votedLately, validatorCount, validators]
      properties:
        state: {type: string, enum: ["off", works, waiting, stalled, conflict], description: "off: this network has no validators; waiting: this peer is catching up, or waits for a time or a witness of it"}
        words: {type: string, description: "the state as a sentence"}
        final: {$ref: "#/components/schemas/Checkpoint"}
        justified: {$ref: "#/components/schemas/Checkpoint"}
        votedLately: {type: number, minimum: 0, maximum: 1, description: "share of voting weight; more than two thirds make a block final"}
        reason: {type: string, enum: [isolated, validators-offline, resuming], description: "stalled: why. isolated: this peer has no link and receives no votes; resuming: enough validators are online again"}
        whenStalled: {type: string, enum: [wait, leak, operator], description: "stalled: what ends it besides the return of the validators. leak: their loss of weight; operator: a decision of the operators"}
        agreedHeight: {type: integer, minimum: 0, description: "conflict: no block above this height can be relied on"}
        margin: {$ref: "#/components/schemas/Margin"}
        remedies: {type: array, items: {$ref: "#/components/schemas/Remedy"}, description: "what to try, the most harmless step first; absent if all is well"}
        validatorCount: {type: integer, minimum: 0}
        validators:
          type: array
          items:
            type: object
            required: [validator, address, stake, share, weight, votedLately]
            properties:
              validator: {$ref: "#/components/schemas/Hash"}
              address: {type: string, description: "address of the key, as in its wallet file"}
              stake: {$ref: "#/components/schemas/Amount"}
              share: {type: number, minimum: 0, maximum: 1, description: "share of all stake, and of the slots in which it is the first to make a block"}
              weight: {type: number, minimum: 0, maximum: 1, description: "share of all voting weight; less than its share of the stake while it loses weight by being offline"}
              votedLately: {type: boolean}
            additionalProperties: false
        recovery:
          type: object
          description: "only in networks where operators may let finality continue without some validators: the checkpoint to name, the operators' keys, and how many must sign"
          required: [lastFinal, needed, operators]
          properties:
            lastFinal: {$ref: "#/components/schemas/Checkpoint"}
            needed: {type: integer, minimum: 1}
            operators: {type: array, items: {$ref: "#/components/schemas/Hash"}}
          additionalProperties: false
        voters:
          type: array
          description: "the validators with those that leave or enter"
          items:
            type: object
            required: [validator, part, stake, sign]
            properties:
              validator: {$ref: "#/components/schemas/Hash"}
              part: {type: string, enum: [present, leaving, entering], description: "the votes of a leaving one are still needed"}
              stake: {$ref: "#/components/schemas/Amount"}
              sign: {type: string, enum: [votes, votes-elsewhere, linked, seen-lately, absent], description: "the best sign that it runs. seen-lately: within a day"}
              lastSeen: {$ref: "#/components/schemas/Time"}
            additionalProperties: false
        administratorsRecovery:
          type: object
          description: "only where administrators may let finality continue without some validators: the checkpoint to name, and how many must sign"
          required: [lastFinal, needed]
          properties:
            lastFinal: {$ref: "#/components/schemas/Checkpoint"}
            needed: {type: integer, minimum: 1}
          additionalProperties: false
      additionalProperties: false
    Rules:
      type: object
      required: [version, idleMillis, quotaBytes, sequence, versionMax, words, proposals, earlierPeers]
      properties:
        version: {type: integer, minimum: 1}
        idleMillis: {type: integer, minimum: 0, description: "the longest rest; 0 if the network never rests"}
        quotaBytes: {type: integer, minimum: 0, description: "what each member may write in a day without a fee; 0 if there is no limit"}
        sequence: {type: integer, minimum: 0, description: "how often the rules have changed"}
        versionMax: {type: integer, minimum: 1, description: "the latest version that this peer knows"}
        words: {type: string}
        restsUntil: {$ref: "#/components/schemas/Time"}
        update:
          type: object
          description: "the network has rules that this peer does not know, so it signs nothing; else absent"
          required: [version, words, remedy]
          properties: {version: {type: integer, minimum: 1}, words: {type: string}, remedy: {type: string}}
          additionalProperties: false
        proposals:
          type: array
          items:
            type: object
            required: [version, idleMillis, quotaBytes, fromHeight, waitsFor, words, approvedBy, notReady]
            properties:
              version: {type: integer, minimum: 1}
              idleMillis: {type: integer, minimum: 0}
              quotaBytes: {type: integer, minimum: 0}
              fromHeight: {$ref: "#/components/schemas/Height"}
              waitsFor: {type: string, enum: [approvals, validators, miners, height, block]}
              words: {type: string}
              approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}
              notReady: {type: array, description: "validators that have not stated that they know the new version", items: {$ref: "#/components/schemas/Hash"}}
            additionalProperties: false
        earlierPeers: {type: array, description: "node ids of linked peers that know fewer versions", items: {type: string, pattern: "^[0-9a-f]{40}$"}}
      additionalProperties: false
    Head:
      type: object
      required: [height, id, stateRoot, time, work, status, depth]
      properties:
        height: {$ref: "#/components/schemas/Height"}
        id: {$ref: "#/components/schemas/Hash"}
        stateRoot: {$ref: "#/components/schemas/Hash"}
        time: {$ref: "#/components/schemas/Time"}
        work: {type: string, pattern: "^[0-9]+$", description: "total weight of the chain, under proof of work the expected number of hashes; may exceed 64 bits"}
        status: {$ref: "#/components/schemas/Promise"}
        depth: {$ref: "#/components/schemas/Depth"}
        backing: {$ref: "#/components/schemas/Backing"}
      additionalProperties: false
    Sync:
      type: object
      required: [height, target, caughtUp]
      properties: {height: {$ref: "#/components/schemas/Height"}, target: {$ref: "#/components/schemas/Height"}, caughtUp: {type: boolean}}
      additionalProperties: false
    Status:
      type: object
      required: [network, node, endpoints, head, finality, sync, links, mining, waiting, discovery, storage, storageWritable, gossipDropped, strangersRefused]
      properties:
        network:
          type: object
          required: [id, name, addressPrefix]
          properties: {id: {$ref: "#/components/schemas/Hash"}, name: {type: string}, addressPrefix: {type: string}, unit: {$ref: "#/components/schemas/Unit"}, fingerprint: {$ref: "#/components/schemas/Hash"}}
          additionalProperties: false
        node: {$ref: "#/components/schemas/Node"}
        endpoints: {type: array, items: {type: string}}
        head: {$ref: "#/components/schemas/Head"}
        finality: {$ref: "#/components/schemas/Finality"}
        files: {$ref: "#/components/schemas/FilesSummary"}
        sync: {$ref: "#/components/schemas/Sync"}
        links: {type: integer, minimum: 0}
        mining: {type: boolean, description: "whether the peer was told or appointed to extend the chain"}
        waiting: {type: integer, minimum: 0, description: "transactions in the mempool"}
        discovery: {$ref: "#/components/schemas/Discovery"}
        storage: {type: string, enum: [fine, refuses to write], description: "the same as storageWritable, as text"}
        storageWritable: {type: boolean, description: "whether the disk accepts writes"}
        storageFailure:
          type: object
          description: "why the disk refuses writes; else absent"
          required: [reason, words, remedy]
          properties:
            reason: {type: string, enum: [disk-full, read-only, needs-restart, other], description: "needs-restart: a sync has failed, so the peer writes nothing more until it is started again"}
            words: {type: string, description: "the error of the system"}
            remedy: {type: string}
          additionalProperties: false
        gossipDropped: {type: integer, minimum: 0}
        strangersRefused: {type: integer, minimum: 0}
        validator:
          type: object
          description: "whether this peer votes; absent if its key has no stake and was not proven guilty"
          required: [key, share, votes, words]
          properties:
            key: {$ref: "#/components/schemas/Hash"}
            share: {type: number, minimum: 0, maximum: 1, description: "of all stake"}
            votes: {type: boolean}
            words: {type: string, description: "the same as text, with the reason if it does not vote"}
            remedy: {type: string, description: "what to do if it does not vote"}
            reason: {type: string, enum: [twin-validator, clock-off, signed-ahead, guilty-validator, history-needs-link, history-needs-validators, history-arrives, history-unknown, time-unconfirmed, history-needs-operator], description: "why it does not vote. twin-validator: another process uses its key; signed-ahead: it has already voted for the time until then; guilty-validator: its key has signed two contradicting votes; history-…: its data directory is new or was restored, and does not know what the key has signed"}
            until: {$ref: "#/components/schemas/Time"}
          additionalProperties: false
        membership:
          type: object
          description: "whether this peer is a member; absent in an open network"
          required: [role, invited, access, key, countsAsValidator]
          properties:
            role: {type: string, enum: [none, member, validator, admin, validator-admin]}
            invited: {type: boolean, description: "whether it has an invitation"}
            countsAsValidator: {type: boolean, description: "whether the ledger counts the key with which it runs, also for some slots after a removal"}
            postponed: {type: boolean, description: "present if it does not use its invitation, which appoints its node key, because it runs with another key; see remedy"}
            access: {type: string, enum: [community, private]}
            key: {type: string, pattern: "^[0-9a-f]{64}$", description: "the public key of this peer, by which administrators name it"}
            refusal: {type: string, pattern: "^[a-z-]+$", description: "why it is no member: invitation-used-up, invitation-expired, invitation-withdrawn, not-a-member, …"}
            words: {type: string, description: "the same as text"}
            remedy: {type: string, description: "what to do about it"}
          additionalProperties: false
        load: {$ref: "#/components/schemas/Load"}
        pause:
          type: object
          description: "the newest block is in the future, so no other follows before then; else absent"
          required: [until, words, remedy]
          properties:
            until: {$ref: "#/components/schemas/Time"}
            words: {type: string}
            remedy: {type: string}
          additionalProperties: false
        exit: {$ref: "#/components/schemas/Exit"}
        index: {$ref: "#/components/schemas/Index"}
        repairs: {$ref: "#/components/schemas/Repairs"}
        rules: {$ref: "#/components/schemas/Rules"}
        history:
          type: object
          description: "what the peer lacks below its head, or before its chain can be trusted; else absent"
          required: [checked, words]
          properties:
            checked: {type: integer, minimum: 0, description: "the height up to which it has all blocks"}
            snapshot: {type: integer, minimum: 0, description: "the height of the snapshot from which it works"}
            words: {type: string}
            remedy: {type: string, description: "present if its links contradict the block that its capsule names"}
          additionalProperties: false
        missingKey:
          type: object
          description: "the data directory has voted with a validator key that the ledger still counts, this peer was started without it, and no other peer votes with it; else absent"
          required: [words, remedy]
          properties:
            key: {type: string, pattern: "^[0-9a-f]{64}$", description: "absent if an older release has voted"}
            words: {type: string}
            remedy: {type: string}
          additionalProperties: false
        build:
          type: object
          description: "the program that the peer runs"
          required: [modified, latestRules]
          properties:
            commit: {type: string, description: "absent if its sources came without one"}
            date: {type: string, description: "of the commit, such as 2026-01-31"}
            modified: {type: boolean, description: "whether the sources differed from the commit"}
            latestRules: {type: integer, minimum: 1, description: "the newest version of the rules that it knows"}
          additionalProperties: false
        duplicateNode:
          type: object
          description: "another peer with the same node key was noticed in the last 10 minutes, as after copying a data directory; else absent"
          required: [lastSeen, words, remedy]
          properties:
            lastSeen: {$ref: "#/components/schemas/Time"}
            words: {type: string}
            remedy: {type: string}
          additionalProperties: false
      additionalProperties: false
    Index:
      type: object
      description: "how far transactions and account histories are indexed. While it is not complete, older transactions may not be found and histories may lack lines; nothing is lost"
      required: [height, target, complete]
      properties:
        height: {$ref: "#/components/schemas/Height"}
        target: {$ref: "#/components/schemas/Height"}
        complete: {type: boolean, description: "false while the index is rebuilt or more than 64 blocks behind"}
        reason: {type: string, enum: [behind, rebuilding, failed], description: "why it is not complete. behind: blocks are being added; rebuilding: it was deleted and is made again from the blocks on disk; failed: it failed repeatedly, for example on a full disk, and is tried again at nextTry"}
        words: {type: string, description: "the same as text, with the cause"}
        remedy: {type: string, description: "what to do if it is not complete"}
        nextTry: {$ref: "#/components/schemas/Time"}
      additionalProperties: false
    Repairs:
      type: object
      description: "what was discarded, truncated, rebuilt or not written in the data directory since the start of the peer"
      required: [count, latest]
      properties:
        count: {type: integer, minimum: 0, description: "number of all reports, repeated ones included"}
        latest:
          type: array
          description: "the latest 16, newest first; a repeated report is listed once, with its latest time"
          items:
            type: object
            required: [at, kind, file, words, remedy, ordinary]
            properties:
              at: {$ref: "#/components/schemas/Time"}
              kind: {type: string, enum: [tail-cut, damage-skipped, repaired, ignored, missing, rebuilt, made-again, write-failed]}
              file: {type: string, description: "name of the file or directory"}
              words: {type: string, description: "what was found and how it was handled, as in the log"}
              remedy: {type: string, description: "what to do about it"}
              ordinary: {type: boolean, description: "whether this is normal, such as an index that is rebuilt after a crash"}
            additionalProperties: false
      additionalProperties: false
    Load:
      type: object
      description: "whether this peer keeps up with the network, from the latest slots; absent while it catches up, until it has followed a few blocks, and under proof of work"
      required: [keepsUp, slotMillis, eventWaitMillis, blockDelayMillis, ownTurns, ownTurnsMissed, blockBytesMax, words]
      properties:
        keepsUp: {type: boolean}
        slotMillis: {type: integer, minimum: 1}
        eventWaitMillis: {type: integer, minimum: 0, description: "95th percentile of the time that events waited, over the last 16 slots"}
        blockDelayMillis: {type: integer, minimum: 0, description: "median time from the start of a block's slot until the block was applied here, over the last 32 slots"}
        ownTurns: {type: integer, minimum: 0, description: "number of those slots in which this peer was the first to make a block"}
        ownTurnsMissed: {type: integer, minimum: 0, description: "number of these in which the best chain has no block of this peer"}
        blockBytesMax: {type: integer, minimum: 1, description: "upper bound for the transactions in an own block; falls when blocks are late"}
        words: {type: string, description: "the same as text"}
        remedy: {type: string, description: "what to do if it does not keep up"}
      additionalProperties: false
    Exit:
      type: object
      description: "progress of a validator that has taken back its stake; absent while it has a stake, and in the status of a peer that never was a validator or may lack later blocks"
      required: [state, words]
      properties:
        state: {type: string, enum: [needed, last, done], description: "needed: finality still depends on its votes, so its peer must stay online; last: no other validator has a stake; done: its peer may stop"}
        words: {type: string, description: "the same as text"}
        secondsLeft: {type: integer, minimum: 0, description: "how long its votes are needed, at the normal block rate"}
      additionalProperties: false
    MembershipRules:
      type: object
      description: "who may take part"
      required: [access, adminsNeeded]
      properties:
        access: {type: string, enum: [open, community, private], description: "open: everyone; community: everyone reads, members write; private: only members connect"}
        adminsNeeded: {type: integer, minimum: 0, description: "administrators that must approve a change of administrators or validators"}
      additionalProperties: false
    Member:
      type: object
      required: [key, node, address, role, changes, admitted, withdrawn]
      properties:
        key: {$ref: "#/components/schemas/Hash"}
        node: {$ref: "#/components/schemas/Node"}
        role: {type: string, enum: [none, member, validator, admin, validator-admin]}
        changes: {type: integer, minimum: 0, description: "how often administrators have changed its role"}
        admitted: {type: integer, minimum: 0, description: "of an invitation: how many members it has admitted"}
        withdrawn: {type: boolean, description: "whether it is a withdrawn invitation"}
        name: {type: string, maxLength: 64, description: "on the invitation with which it joined"}
        invitation: {$ref: "#/components/schemas/Hash"}
        joined: {$ref: "#/components/schemas/Time"}
        address: {type: string, description: "of its account"}
        origin: {type: string, enum: [founding-admin, founding-validator, invitation, promotion, fork], description: "how it first became a member; only in the list, and not for a withdrawn invitation"}
        countsAsValidator: {type: boolean, description: "whether the ledger counts its turns or votes, or soon will; stays true after a removal until that is final"}
        contact: {type: string, enum: [not-linked, syncing, synced], description: "how the peer with this key, or its carrier, is linked to this peer, which counts as linked to itself"}
        voting: {type: boolean, description: "whether it has voted for one of the latest checkpoints"}
        carrier: {type: string, pattern: "^[0-9a-f]{64}$", description: "node key of the peer that runs with this key as --validator"}
        carries: {type: string, pattern: "^[0-9a-f]{64}$", description: "the key with which the peer of this node key runs as --validator"}
        endpoint: {type: string, description: "where its peer may be dialled"}
        lastSeen: {type: string, format: date-time, description: "latest link, vote or peer record known here; absent if there is none, as for a wallet"}
        awaited: {type: boolean, description: "present for a validator that does not count before its first sign of life"}
        noticeDue: {type: string, format: date-time, description: "of an administrator that has had notice: from when on others can remove it"}
        balance: {type: integer, minimum: 0}
        debt: {type: integer, minimum: 0, description: "what it owes, while its balance is 0; otherwise absent"}
        creditLimit: {type: integer, minimum: 0, description: "what it may owe; absent if that is nothing"}
        treasury: {type: boolean, description: "present for the first key of the club's account"}
        machine: {type: boolean, description: "only in the list; present for the key of a computer or a spare key, which wallets do not offer as a payee"}
        namedIn: {type: string, pattern: "^[0-9a-f]{64}$", description: "the transaction that gave it its name"}
        freeBytes: {type: integer, minimum: 0, description: "what it may still write today without a fee; absent if there is no quota"}
      additionalProperties: false
    Members:
      type: object
      required: [rules, members, invitations, waiting]
      properties:
        rules: {$ref: "#/components/schemas/MembershipRules"}
        members: {type: array, items: {$ref: "#/components/schemas/Member"}}
        allNamed: {type: boolean, description: "true for a partial answer that has all members with their names, as in a network that was founded under version 3 of the rules; otherwise absent"}
        invitations:
          type: array
          description: "the invitations that have admitted a member; the ledger knows no others"
          items:
            type: object
            required: [invitation, role, uses, lastHeight, name, approvedBy]
            properties: {invitation: {$ref: "#/components/schemas/Hash"}, role: {type: string, enum: [member, validator, admin, validator-admin]}, uses: {type: integer, minimum: 1}, lastHeight: {type: integer, minimum: 0, description: "from 10^12 on a time in Unix milliseconds"}, name: {type: string}, approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}}
            additionalProperties: false
        waiting:
          type: array
          description: "decisions that are in no block yet"
          items:
            type: object
            required: [id, member, role, sequence, approvedBy, decision]
            properties: {id: {$ref: "#/components/schemas/Hash"}, member: {$ref: "#/components/schemas/Hash"}, role: {type: string, enum: [none, member, validator, admin, validator-admin]}, notice: {type: boolean, description: "present if it only announces the removal of this administrator"}, sequence: {type: integer, minimum: 0}, approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}, decision: {type: string, description: "its encoding in Base64"}}
            additionalProperties: false
      additionalProperties: false
    Forecast:
      type: object
      required: [member, role, before, sequence, changesValidators, validators, needed, absent, finalityStalled]
      properties:
        member: {$ref: "#/components/schemas/Member"}
        role: {type: string, enum: [none, member, validator, admin, validator-admin]}
        before: {type: string, enum: [none, member, validator, admin, validator-admin], description: "its role after the waiting decisions"}
        sequence: {type: integer, minimum: 0, description: "the sequence that the decision must name"}
        changesValidators: {type: boolean}
        validators: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "the validators afterwards"}
        needed: {type: integer, minimum: 1, description: "how many of them must run, so that blocks become final"}
        absent: {type: array, items: {$ref: "#/components/schemas/Member"}, description: "present and future validators that do not run, as far as this peer can tell"}
        finalityStalled: {type: boolean, description: "whether too few of the present validators run, so that no change of validators takes effect"}
        objection: {type: string, pattern: "^[a-z-]+$", description: "why it should not be signed: ledger-behind, unknown-key, already-removed, same-role, already-waiting, admins-too-few, carries-validator, last-validator, too-few-running, not-linked, not-synced, carries-another-key, key-replaced, signer-needed"}
        canBeForced: {type: boolean, description: "with an objection: whether the ledger would accept the decision nevertheless"}
        awaited: {type: boolean, description: "present if it appoints a validator that counts only once its peer runs"}
        needsNotice: {type: boolean, description: "present if other administrators can only give this one notice now"}
      additionalProperties: false
    Network:
      type: object
      required: [id, name, addressPrefix, branch, blockReward, feePerKibMin, blockIntervalMillis, genesisTime, genesisSupply, membership]
      properties:
        id: {$ref: "#/components/schemas/Hash"}
        name: {type: string}
        addressPrefix: {type: string}
        branch: {type: integer}
        blockReward: {$ref: "#/components/schemas/Amount"}
        feePerKibMin: {$ref: "#/components/schemas/Amount"}
        blockIntervalMillis: {type: integer, description: "expected time from one block to the next"}
        epoch: {type: string, pattern: "^[0-9a-f]{16}$", description: "begins the attempts of submissions to this listener"}
        unconfirmedTime: {type: string, format: date-time, description: "the time of this peer, only while its validator waits for a witness of it; a transaction counts as one"}
        genesisTime: {$ref: "#/components/schemas/Time"}
        genesisSupply: {$ref: "#/components/schemas/Amount"}
        membership: {$ref: "#/components/schemas/MembershipRules"}
        rulesVersion: {type: integer, minimum: 1, description: "the version of the rules at the head"}
        unit: {$ref: "#/components/schemas/Unit"}
        fingerprint: {$ref: "#/components/schemas/Hash"}
        forkOf:
          type: object
          description: "the final block of another network whose balances and members this one inherits; else absent"
          required: [network, height, block, partsMissing]
          properties:
            network: {$ref: "#/components/schemas/Hash"}
            height: {$ref: "#/components/schemas/Height"}
            block: {$ref: "#/components/schemas/Hash"}
            partsMissing: {type: integer, minimum: 0, description: "how many of the transactions that bring them are in no block yet"}
          additionalProperties: false
      additionalProperties: false
    Peers:
      type: object
      required: [peers]
      properties: {peers: {type: array, items: {$ref: "#/components/schemas/Link"}}}
      additionalProperties: false
    Link:
      type: object
      required: [node, direction, remote, agent, height, mesh, since, receivedBytes, sentBytes, origin]
      properties:
        node: {$ref: "#/components/schemas/Node"}
        direction: {type: string, enum: [inbound, outbound]}
        remote: {type: string}
        agent: {type: string}
        height: {$ref: "#/components/schemas/Height"}
        mesh: {type: boolean}
        since: {$ref: "#/components/schemas/Time"}
        pingMillis: {type: integer, minimum: 0, description: "latest round trip; absent until the first answer"}
        receivedBytes: {type: integer, minimum: 0, description: "size of all messages received on this link"}
        sentBytes: {type: integer, minimum: 0, description: "size of all messages sent on this link"}
        origin: {type: string, enum: [dialled, accepted, local-network, punched-by-tracker, punched-by-neighbour, punched-by-clock], description: "how the link came about; a punched one names its introducer"}
      additionalProperties: false
    Refusal:
      type: object
      description: "a failed attempt to connect"
      required: [endpoint, at, reason, remedy, end]
      properties: {endpoint: {type: string}, at: {$ref: "#/components/schemas/Time"}, reason: {type: string}, remedy: {type: string, description: "what to do; empty if there is nothing to do"}, end: {$ref: "#/components/schemas/LinkEnd"}, fault: {type: string, pattern: "^[a-z-]+$", description: "why one of the two peers refused or closed the link"}, failure: {$ref: "#/components/schemas/ConnectionFailure"}}
      additionalProperties: false
    KnownPeers:
      type: object
      required: [peers]
      properties:
        peers:
          type: array
          items:
            type: object
            required: [endpoint, manual, linked, failures]
            properties:
              endpoint: {type: string}
              node: {$ref: "#/components/schemas/Node"}
              manual: {type: boolean, description: "named by the operator or a capsule, so that it is always dialled"}
              linked: {type: boolean}
              failures: {type: integer, minimum: 0, description: "failed attempts since the last link"}
              lastLinked: {type: string, format: date-time, description: "latest known time of a link; absent if there was none"}
              lastTried: {type: string, format: date-time, description: "time of the latest link or failed attempt; absent if there was neither, or if it is not remembered"}
              refusal: {$ref: "#/components/schemas/Refusal"}
            additionalProperties: false
      additionalProperties: false
    Branches:
      type: object
      required: [branches]
      properties:
        branches:
          type: array
          items:
            type: object
            required: [height, id, forkHeight, time, work, applied]
            properties:
              height: {$ref: "#/components/schemas/Height"}
              id: {$ref: "#/components/schemas/Hash"}
              forkHeight: {type: integer, minimum: 0, description: "height of the last block that is also on the best chain"}
              time: {$ref: "#/components/schemas/Time"}
              work: {type: string, pattern: "^[0-9]+$", description: "as in /v1/head"}
              applied: {type: boolean, description: "whether its blocks were received and are valid; else only the headers are known"}
            additionalProperties: false
      additionalProperties: false
    ConnectionFailure:
      type: object
      description: "why there was no connection, for programs; absent if there was one, or if the reason is another"
      required: [reason, host]
      properties:
        reason:
          type: string
          enum: [bypasses-proxy, unknown-host, unreachable, refused, timeout, proxy-refused, closed, tls, certificate, wrong-key, other]
          description: >
            bypasses-proxy: not attempted, because it would reveal this peer's address. proxy-refused: the proxy works, but did not connect to the target.
            closed: the other end closed the connection during the handshake. certificate: it proves no node key. wrong-key: another node answered
        host: {type: string, description: "where it failed: the proxy if that could not be reached, else the target"}
        proxy: {type: string, description: "the proxy that the connection had to go through"}
      additionalProperties: false
    TrackerFault:
      type: string
      enum: [invalid-url, no-answer, refused, invalid-answer, not-listed, key-changed, clock-backwards, hides-peer, omits-peer, never-names-peers, members-differ, total-too-low, two-runs, forged-records, peers-silent, list-stale]
      description: >
        why a tracker fails or is suspected. no-answer: see failure. not-listed: it answers, but does not list this peer. From hides-peer on, its statements are
        false: it hides or omits a peer that it lists, shows different members to different peers, signs in two places, or names peers that do not answer
    SourceReason:
      type: string
      enum: [no-answer, bypasses-proxy, switched-off, no-multicast, not-listening, unknown-name, no-records, dns-error, undecided, not-reachable, no-tracker-configured, trackers-answer, too-new, not-drawn, configured, trackers-silent, trackers-just-back]
      description: >
        why a DNS or LAN source gave no answer (no-answer to dns-error), why this peer does not serve as stand-in tracker (switched-off, undecided to not-drawn), or why
        it does (configured, trackers-silent, trackers-just-back)
    LinkEnd:
      type: string
      enum: [refused-here, closed-here, closed-by-remote, connection-lost, not-connected]
      description: "who or what ended a link, or prevented it"
    Discovery:
      type: object
      required: [sources, refusals, known, remembered, worthACall, trackerCalls, trackerCallsNeeded, independence, reachability]
      properties:
        sources:
          type: array
          items:
            type: object
            required: [kind, name, standing, state]
            properties: {kind: {type: string}, name: {type: string}, standing: {type: string, enum: [works, waiting, fails, suspect, "off"]}, state: {type: string, description: "state as text"}, nextTry: {$ref: "#/components/schemas/Time"}, fault: {$ref: "#/components/schemas/TrackerFault"}, refusal: {type: string, description: "the code with which the tracker refused, such as network-not-served; absent if it named none"}, cause: {$ref: "#/components/schemas/SourceReason"}, failure: {$ref: "#/components/schemas/ConnectionFailure"}}
            additionalProperties: false
        refusals:
          type: array
          description: "why the latest connection attempts failed, one for each address, latest first"
          maxItems: 32
          items: {$ref: "#/components/schemas/Refusal"}
        known: {type: integer, minimum: 0}
        remembered: {type: integer, minimum: 0, description: "known peers that this peer has connected to"}
        worthACall: {type: integer, minimum: 0, description: "known peers and addresses worth dialling: those that have not just failed several times in a row"}
        trackerCalls: {type: integer, minimum: 0}
        trackerCallsNeeded: {type: integer, minimum: 0, description: "announces made because there was no other source of peers"}
        trackerLastNeeded: {type: string, format: date-time, description: "time of the last of these; absent if there was none"}
        independence:
          type: object
          description: "Whether this peer can lose its trackers now. The probabilities are for the sudden loss of 80 % of all peers"
          required: [independent, reason, words, waysBack, peers, survival, cutPeers]
          properties:
            independent: {type: boolean}
            reason: {type: string, enum: [independent, no-peer-answered, one-peer-known, few-peers-answered, network-may-split, depends-on-one-peer]}
            words: {type: string, description: "the answer in a sentence"}
            waysBack: {type: array, items: {type: string}, description: "sources of peers that each suffice alone and need no tracker"}
            peers: {type: integer, minimum: 1, description: "estimated number of peers in the network, this one included"}
            survival:
              type: object
              required: [own, ownByGroup, network]
              properties:
                own: {type: number, minimum: 0, maximum: 1, description: "probability that a known peer is left after a random loss"}
                ownByGroup: {type: number, minimum: 0, maximum: 1, description: "the same after a loss of whole network groups"}
                network: {type: number, minimum: 0, maximum: 1, description: "probability that all remaining peers can still reach each other"}
              additionalProperties: false
            cutPeers: {type: array, items: {$ref: "#/components/schemas/Node"}, description: "the peers, possibly this one, whose loss alone would split the network as it is linked now"}
          additionalProperties: false
        reachability: {$ref: "#/components/schemas/Reachability"}
      additionalProperties: false
    Reachability:
      type: object
      description: "Whether and how other peers can link to this one"
      required: [kind, words, port, punching, observed, ports, introducers, unlinked, problems]
      properties:
        kind: {type: string, enum: [local, public, mapped, punched, outbound-only, untested], description: "the best way in that is confirmed"}
        words: {type: string, description: "the same as one line of text"}
        port: {type: integer, minimum: 0, description: "the port for links from other machines; 0 if there is none"}
        punching: {type: boolean, description: "whether this peer punches holes"}
        observed: {type: array, items: {type: string}, description: "host:port at which others see this peer, for each address family"}
        lanAddress: {type: string, description: "the address of this machine in its local network; absent unless a router translates it"}
        ports: {type: string, enum: [kept, changed, random, untested], description: "what the router does with the source port of IPv4 connections"}
        mapping:
          type: object
          description: "the latest answer of the router to the request for a port mapping; absent if it was not asked"
          properties:
            protocol: {type: string, enum: [pcp, nat-pmp, upnp], description: "absent if the router answered none"}
            external: {type: string, description: "host:port that it has granted; private if there is a second router in front of it"}
            problem: {type: string, description: "why nothing was granted, as text"}
          additionalProperties: false
        introducers: {type: array, items: {type: string}, description: "the trackers that pass offers to this peer now"}
        unlinked:
          type: array
          description: "peers behind NAT to which the latest punch has failed and no link exists"
          items:
            type: object
            required: [node, cause, tries]
            properties:
              node: {$ref: "#/components/schemas/Node"}
              endpoint: {type: string, description: "from its latest offer"}
              cause: {type: string, enum: [no-answer, blocked, same-router]}
              tries: {type: integer, minimum: 0, description: "consecutive failures"}
            additionalProperties: false
        problems:
          type: array
          description: "what keeps this peer from the links that it needs"
          items:
            type: object
            required: [reason, words, remedy]
            properties:
              reason: {type: string, enum: [loopback-only, behind-nat, no-introducer, same-router, depends-on-one-peer]}
              words: {type: string}
              remedy: {type: string, description: "what to do; alternatives are separated by line breaks"}
            additionalProperties: false
      additionalProperties: false
    Activity:
      type: object
      required: [stepSeconds, samples]
      properties:
        stepSeconds: {type: integer, minimum: 1, description: "time between two samples; it is longer if the machine was suspended"}
        samples:
          type: array
          maxItems: 360
          items:
            type: object
            required: [time, height, links, waiting, caughtUp]
            properties:
              time: {$ref: "#/components/schemas/Time"}
              height: {$ref: "#/components/schemas/Height"}
              transactions: {type: integer, minimum: 0, description: "number of transactions in the blocks above the height of the previous sample; absent in the first sample, and after more than 512 new blocks"}
              links: {type: integer, minimum: 0}
              waiting: {type: integer, minimum: 0, description: "transactions in the mempool"}
              caughtUp: {type: boolean}
            additionalProperties: false
      additionalProperties: false
    Blocks:
      type: object
      required: [blocks]
      properties: {blocks: {type: array, items: {$ref: "#/components/schemas/Header"}}}
      additionalProperties: false
    Header:
      type: object
      required: [height, id, parent, time, transactionCount, transactionRoot, stateRoot, historyRoot, producer, status, depth]
      properties:
        height: {$ref: "#/components/schemas/Height"}
        id: {$ref: "#/components/schemas/Hash"}
        parent: {$ref: "#/components/schemas/Hash"}
        time: {$ref: "#/components/schemas/Time"}
        transactionCount: {type: integer, minimum: 0}
        transactionRoot: {$ref: "#/components/schemas/Hash"}
        stateRoot: {$ref: "#/components/schemas/Hash"}
        historyRoot: {$ref: "#/components/schemas/Hash"}
        producer: {type: string}
        bits: {type: string, description: "under proof of work: target in compact form, hex"}
        nonce: {type: string, description: "under proof of work: decimal; may exceed 53 bits"}
        validator: {type: string, pattern: "^[0-9a-f]{64}$", description: "under proof of stake: key of the validator that made it"}
        status: {$ref: "#/components/schemas/Promise"}
        depth: {$ref: "#/components/schemas/Depth"}
        backing: {$ref: "#/components/schemas/Backing"}
        finalAt: {$ref: "#/components/schemas/FinalAt"}
        finalBefore: {$ref: "#/components/schemas/FinalBefore"}
      additionalProperties: false
    Block:
      type: object
      description: "status, depth and backing are absent for blocks that are not on the best chain"
      required: [height, id, parent, time, transactionCount, transactionRoot, stateRoot, historyRoot, producer, transactions, onBestChain]
      properties:
        height: {$ref: "#/components/schemas/Height"}
        id: {$ref: "#/components/schemas/Hash"}
        parent: {$ref: "#/components/schemas/Hash"}
        time: {$ref: "#/components/schemas/Time"}
        transactionCount: {type: integer, minimum: 0}
        transactionRoot: {$ref: "#/components/schemas/Hash"}
        stateRoot: {$ref: "#/components/schemas/Hash"}
        historyRoot: {$ref: "#/components/schemas/Hash"}
        producer: {type: string}
        bits: {type: string, description: "under proof of work: target in compact form, hex"}
        nonce: {type: string, description: "under proof of work: decimal; may exceed 53 bits"}
        validator: {type: string, pattern: "^[0-9a-f]{64}$", description: "under proof of stake: key of the validator that made it"}
        status: {$ref: "#/components/schemas/Promise"}
        depth: {$ref: "#/components/schemas/Depth"}
        backing: {$ref: "#/components/schemas/Backing"}
        finalAt: {$ref: "#/components/schemas/FinalAt"}
        finalBefore: {$ref: "#/components/schemas/FinalBefore"}
        transactions: {type: array, items: {$ref: "#/components/schemas/Transaction"}}
        onBestChain: {type: boolean}
        guilty:
          type: array
          items: {type: string, pattern: "^[0-9a-f]{64}$"}
          description: "keys of validators that this block proves to have signed contradicting votes; absent if there are none"
      additionalProperties: false
    Transaction:
      type: object
      required: [id, sender, nonce, fee, expiry, sizeBytes]
      properties:
        id: {$ref: "#/components/schemas/Hash"}
        sender: {type: string}
        nonce: {type: integer, minimum: 0}
        fee: {$ref: "#/components/schemas/Amount"}
        expiry: {$ref: "#/components/schemas/Height"}
        sizeBytes: {type: integer, minimum: 0, description: "0 in a partial event"}
        payments:
          type: array
          description: "of a transfer, a booking or a paid request; in a final event without with=books, of every payment"
          items:
            type: object
            required: [to, amount]
            properties: {to: {type: string}, amount: {$ref: "#/components/schemas/Amount"}}
            additionalProperties: false
        recordHex: {type: string, pattern: "^([0-9a-f]{2})*$", description: "of a record of data"}
        fileRecord: {$ref: "#/components/schemas/FileRecord"}
        reference: {type: string, maxLength: 140, description: "of a payment: what it is for, as its sender says. In lists of transactions only if both are pending. Also of the transaction that stores it"}
        payment: {type: string, pattern: "^[0-9a-f]{64}$", description: "of a transaction that stores a reference: the payment it belongs to"}
        notarised: {$ref: "#/components/schemas/Hash"}
        staked: {$ref: "#/components/schemas/Amount"}
        unstaked: {$ref: "#/components/schemas/Amount"}
        withdrawn: {$ref: "#/components/schemas/Amount"}
        unstakedAt: {type: integer, minimum: 0, description: "of a withdrawal: the height at which it was unstaked"}
        validator: {type: string, pattern: "^[0-9a-f]{64}$", description: "the validator staked on"}
        goesOnWithout: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "validators declared permanently offline by the operators"}
        joined:
          type: object
          description: "of a new member"
          required: [member, role, invitation, name, approvedBy]
          properties: {member: {$ref: "#/components/schemas/Hash"}, role: {type: string, enum: [member, validator, admin, validator-admin]}, invitation: {$ref: "#/components/schemas/Hash"}, name: {type: string}, approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}}
          additionalProperties: false
        memberChange:
          type: object
          description: "of a decision of administrators about a member or an invitation"
          required: [member, role, approvedBy]
          properties: {member: {$ref: "#/components/schemas/Hash"}, role: {type: string, enum: [none, member, validator, admin, validator-admin]}, approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}, notice: {type: boolean, description: "present if it only announces the removal of this administrator"}}
          additionalProperties: false
        newKeys: {$ref: "#/components/schemas/NewKeys"}
        recovers: {$ref: "#/components/schemas/RecoveredAccount"}
        validatorReady: {type: string, pattern: "^[0-9a-f]{64}$", description: "of the first sign of life of an appointed validator"}
        secretRenewedBy: {type: string, pattern: "^[0-9a-f]{64}$", description: "of a new secret: the administrator"}
        renamed: {type: string, pattern: "^[0-9a-f]{64}$", description: "of a new name: the member"}
        newName: {type: string}
        inherited: {$ref: "#/components/schemas/InheritedPart"}
        booking: {$ref: "#/components/schemas/Booking"}
        asks: {type: array, items: {$ref: "#/components/schemas/Asked"}}
        answer: {type: string, description: "accept, decline, withdraw or stop, for the request in booking. Paying a single request has payments instead"}
        collects: {$ref: "#/components/schemas/Collected"}
        pledge: {$ref: "#/components/schemas/Pledge"}
        signsFor: {type: string, description: "the shared account for which the sender acts as one of its signers"}
        act: {type: string, description: "of such a signer: ask, or an answer"}
        requests: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "of such a signer: what it acts on"}
        setting: {type: string, description: "of a vote for a setting, as in /v1/settings"}
        member: {type: string, pattern: "^[0-9a-f]{64}$", description: "of such a vote: the treasury, or the member whose limit it is"}
        value: {type: integer, minimum: 0, description: "of such a vote; absent for the default"}
        expiresAt: {type: string, format: date-time, description: "the expiry, if it is a time: from 10^12 on it counts Unix milliseconds"}
        signedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "the keys that have signed, unless that is the first key of the account alone"}
      additionalProperties: false
    Asked:
      type: object
      description: "a request that a transaction opens; the sender is its payee"
      required: [request, payer, amount]
      properties: {request: {$ref: "#/components/schemas/Hash"}, payer: {type: string}, amount: {$ref: "#/components/schemas/Amount"}}
      additionalProperties: false
    Collected:
      type: object
      description: "due periods of an order, or a co-signed payment; the sender is neither payer nor payee"
      required: [from, to, amount, periods]
      properties: {from: {type: string}, to: {type: string}, amount: {$ref: "#/components/schemas/Amount"}, date: {type: string, description: "the first day of the first of these periods"}, periods: {type: integer, minimum: 1}}
      additionalProperties: false
    Booking:
      type: object
      description: "of bookings and of transactions about requests"
      required: [kind]
      properties:
        kind: {type: string, enum: [payment, deposit, withdrawal, dues, expense, correction, write-off]}
        category: {type: string}
        corrects: {type: string, pattern: "^[0-9a-f]{64}$", description: "the transaction that it pays back"}
        request: {type: string, pattern: "^[0-9a-f]{64}$", description: "the request that it pays or answers"}
        mark: {type: string, pattern: "^[0-9a-f]{64}$", description: "by which a deposit is booked only once"}
      additionalProperties: false
    Books:
      type: object
      required: [available, creditLimit, privateDebts, stallMillis, blockBytes]
      properties:
        available: {type: boolean, description: "false before version 3 of the rules"}
        restricted: {type: boolean, description: "true if debts are private and this session reads only its own accounts; otherwise absent"}
        treasury:
          type: object
          required: [address, key, owedToMembers, owedByMembers, circulating, recoveryMillis]
          properties:
            address: {type: string}
            key: {type: string, pattern: "^[0-9a-f]{64}$", description: "the first key of its account"}
            owedToMembers: {type: integer, minimum: 0, description: "the sum of all other balances"}
            owedByMembers: {type: integer, minimum: 0, description: "the sum of all debts"}
            circulating: {type: integer, description: "the first less the second"}
            recoveryMillis: {type: integer, minimum: 0, description: "how long administrators need to give it new signers"}
          additionalProperties: false
        creditLimit: {type: integer, minimum: 0, description: "what a member without a limit of its own may owe"}
        privateDebts: {type: boolean, description: "whether a member's phone reads only its own account"}
        stallMillis: {type: integer, minimum: 0, description: "for how long nothing must have become final before validators can be excluded; 0 for the default"}
        blockBytes: {type: integer, minimum: 0, description: "the most bytes of transactions in a block"}
      additionalProperties: false
    Charges:
      type: object
      required: [member, balance, kept, closable, returned]
      properties:
        member: {$ref: "#/components/schemas/Hash"}
        treasury: {$ref: "#/components/schemas/Hash"}
        balance: {type: integer, description: "less the debt"}
        kept: {type: boolean, description: "whether the treasury keeps the account"}
        closingDue: {type: string, format: date-time, description: "when the notice of closing is over, at the earliest"}
        closable: {type: boolean, description: "whether that notice is over, and the member is removed"}
        reversible:
          type: object
          description: "of the booking; absent if nothing is left of it, or ever was"
          required: [kind, amount, until]
          properties:
            kind: {type: string, enum: [payment, deposit, withdrawal, dues, expense, correction, write-off]}
            amount: {type: integer, minimum: 0, description: "what was not paid back; 0 after the period"}
            until: {type: string, format: date-time}
          additionalProperties: false
        returned: {type: boolean, description: "whether the booking was reversed or paid back"}
      additionalProperties: false
    Kept:
      type: object
      required: [accounts]
      properties:
        accounts:
          type: array
          items:
            type: object
            required: [key]
            properties:
              key: {$ref: "#/components/schemas/Hash"}
              takeover:
                type: object
                required: [invitation, until, voters, missing]
                properties:
                  invitation: {$ref: "#/components/schemas/Hash"}
                  until: {type: string, format: date-time}
                  voters: {type: array, items: {$ref: "#/components/schemas/Hash"}}
                  missing: {type: integer, minimum: 0, description: "how many more signers of the treasury must vote"}
                additionalProperties: false
            additionalProperties: false
      additionalProperties: false
    Setting:
      type: object
      required: [needed]
      properties:
        value: {type: integer, minimum: 0, description: "absent for the default"}
        needed: {type: integer, minimum: 0, description: "how many administrators, or arbiters in a network without members, must vote for a new value"}
        proposal:
          type: object
          description: "a value for which too few have voted so far"
          required: [voters]
          properties: {value: {type: integer, minimum: 0, description: "absent for the default"}, voters: {type: array, items: {$ref: "#/components/schemas/Hash"}}}
          additionalProperties: false
      additionalProperties: false
    Requests:
      type: object
      required: [requests]
      properties:
        requests: {type: array, items: {$ref: "#/components/schemas/Request"}}
        next: {type: string, pattern: "^[0-9a-f]{64}$", description: "for before; absent on the last page"}
      additionalProperties: false
    Request:
      type: object
      required: [id, state, payer, payee, amount, kind, months, periods, paid, arrears, made, transaction, termsHex]
      properties:
        id: {$ref: "#/components/schemas/Hash"}
        state: {type: string, enum: [open, overdue, active, stopped, paid, declined, withdrawn]}
        payer: {type: string}
        payee: {type: string}
        amount: {type: integer, minimum: 0, description: "for each period"}
        kind: {type: string, enum: [payment, deposit, withdrawal, dues, expense, correction, write-off]}
        category: {type: string}
        reference: {type: string}
        date: {type: string, description: "as 2027-01-31: the first day of an order, or the last day for a single payment"}
        months: {type: integer, minimum: 0, description: "the length of a period; 0 for a single payment"}
        periods: {type: integer, minimum: 0, description: "how many are to be paid at most; fewer than at first once it has ended"}
        paid: {type: integer, minimum: 0, description: "how many periods are paid"}
        arrears: {type: integer, minimum: 0, description: "the units that are due and not paid; also of an order to which the payer has not consented yet"}
        nextDate: {type: string, description: "the first day of the first period that is not paid"}
        cosigned: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "while it waits: the signers of the payer that have voted for it"}
        needsConsent: {type: boolean, description: "it was agreed, but is not collected until the payer accepts it again: after a stop, or a change of its keys"}
        paidByHand: {type: integer, minimum: 1, description: "the units of bookings that count for these dues; paid includes their whole periods"}
        surplus: {type: integer, minimum: 1, description: "the units of bookings that pay no period, also those of an unknown category or before any dues"}
        made: {$ref: "#/components/schemas/Time"}
        transaction: {type: string, pattern: "^[0-9a-f]{64}$", description: "the one that made it"}
        termsHex: {type: string, description: "its encoding, whose hash is the id; an answer to it needs that"}
      additionalProperties: false
    Topics:
      type: object
      required: [topics]
      properties:
        topics: {type: array, items: {$ref: "#/components/schemas/Topic"}}
        next: {type: string, description: "the value of after for the next page"}
      additionalProperties: false
    Topic:
      type: object
      required: [name, count, earlier]
      properties:
        name: {type: string}
        count: {type: integer, minimum: 0, description: "the number of the last post"}
        earlier: {type: integer, minimum: 0, description: "posts from before version 4 of the rules, which the tree lacks"}
      additionalProperties: false
    Posts:
      type: object
      required: [count, earlier, posts, path]
      properties:
        count: {type: integer, minimum: 0, description: "the number of the last post of the topic"}
        earlier: {type: integer, minimum: 0, description: "posts from before version 4 of the rules; a page has only such posts, or none"}
        earlierIn: {type: string, pattern: "^[0-9a-f]{64}$", description: "a transaction with such a post"}
        posts: {type: array, items: {$ref: "#/components/schemas/Post"}}
        path: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "the largest nodes beside the page, from left to right"}
      additionalProperties: false
    Post:
      type: object
      required: [number, sender, time, transaction, text]
      properties:
        number: {type: integer, minimum: 1}
        sender: {type: string}
        time: {$ref: "#/components/schemas/Time"}
        transaction: {$ref: "#/components/schemas/Hash"}
        id: {type: string}
        text: {type: string}
        index: {type: integer, minimum: 0, description: "the place of an earlier post in its transaction"}
        repeats: {type: string, pattern: "^[0-9a-f]{64}$", description: "skip this post: this transaction used its id before version 4"}
      additionalProperties: false
    Tabs:
      type: object
      required: [tabs]
      properties:
        tabs: {type: array, items: {$ref: "#/components/schemas/Tab"}}
        next: {type: string, pattern: "^[0-9a-f]{64}$", description: "the value of before for the next page"}
      additionalProperties: false
    Tab:
      type: object
      required: [id, state, payer, payee, address, amount, paid, until, made, transaction, termsHex]
      properties:
        id: {$ref: "#/components/schemas/Hash"}
        state: {type: string, enum: [open, over, notice, closed], description: "over: its end has passed, and the payee can still settle"}
        payer: {type: string}
        payee: {type: string}
        address: {type: string, description: "where its units are"}
        amount: {$ref: "#/components/schemas/Amount"}
        paid: {type: integer, minimum: 0, description: "the total that was settled; the till may have later cheques"}
        until: {$ref: "#/components/schemas/Time"}
        noticeEnds: {type: string, format: date-time, description: "from when on the rest returns to the payer"}
        made: {$ref: "#/components/schemas/Time"}
        transaction: {type: string, pattern: "^[0-9a-f]{64}$", description: "the one that opened it"}
        termsHex: {type: string, description: "its encoding, whose hash is the id"}
      additionalProperties: false
    Partners:
      type: object
      required: [partners]
      properties:
        partners: {type: array, items: {$ref: "#/components/schemas/Partner"}}
      additionalProperties: false
    Partner:
      type: object
      required: [id, name, relation, state, network, fingerprint, addressPrefix, treasury, address, limit, owed, underWay, sendable, held, sent, received, returned, noticeMillis, urls, made, termsHex]
      properties:
        id: {$ref: "#/components/schemas/Hash"}
        name: {type: string, description: "under which members know it here"}
        relation: {type: string, enum: [partner, parent, child], description: "what the other ledger is to this one"}
        state: {type: string, enum: [waiting, open, ending, decided, ended]}
        network: {type: string, description: "its own name"}
        fingerprint: {$ref: "#/components/schemas/Hash"}
        addressPrefix: {type: string, description: "that of its addresses"}
        treasury: {type: string, description: "its treasury, with that prefix"}
        address: {type: string, description: "where the units of the pledge are"}
        limit: {$ref: "#/components/schemas/Amount"}
        owed: {type: integer, description: "what this ledger owes the other; negative if it is owed"}
        underWay: {type: integer, minimum: 0, description: "sent, and neither known to have arrived nor returned"}
        sendable: {type: integer, minimum: 0, description: "what can be sent now"}
        held: {type: integer, minimum: 0, description: "the units in the pledge"}
        sent: {$ref: "#/components/schemas/Amount"}
        received: {$ref: "#/components/schemas/Amount"}
        returned: {$ref: "#/components/schemas/Amount"}
        noticeMillis: {type: integer}
        noticeEnds: {type: string, format: date-time, description: "after the end: until when evidence is awaited"}
        endsByAnyone: {type: string, format: date-time, description: "of a running child: from when on its silence lets any member end it"}
        urls: {type: array, items: {type: string}}
        lastContact: {type: string, format: date-time, description: "when this peer last had a letter of the other ledger, since its start"}
        runsUntil: {type: string, format: date-time, description: "of a child that is not frozen: until when this peer takes its validators for alive"}
        problem: {type: string, description: "why this peer's latest exchange failed, with a remedy"}
        made: {$ref: "#/components/schemas/Time"}
        termsHex: {type: string, description: "the encoding of the terms, whose hash is the id"}
        checked: {type: boolean, description: "true for a checked child, and for its parent"}
        payments: {type: integer, minimum: 0, description: "of a checked child: how many it has made; in its parent, how many are reported"}
        diverged: {type: boolean, description: "true while the two ledgers disagree about past payments, for partners also after the end; do not pay"}
        letterDue: {type: string, format: date-time, description: "in a checked child that runs: from when on its silence may let its parent end it"}
      additionalProperties: false
    ForeignMember:
      type: object
      required: [key, address, name, proofHex]
      properties:
        key: {$ref: "#/components/schemas/Hash"}
        address: {type: string, description: "with the prefix of its ledger"}
        name: {type: string}
        proofHex: {type: string, description: "a proof of its role and name, with the charter and all steps from the founders on"}
      additionalProperties: false
    ChildAccounts:
      type: object
      required: [accounts]
      properties:
        accounts: {type: array, items: {$ref: "#/components/schemas/ChildAccount"}}
      additionalProperties: false
    ChildAccount:
      type: object
      required: [key, owner, balance, spent]
      properties:
        key: {type: string, pattern: "^[0-9a-f]{64}$", description: "its first key in the child"}
        owner: {type: string, description: "the account that this key has named, perhaps without its consent"}
        signatureHex: {type: string, description: "with which it has done that; absent for its own address"}
        balance: {type: integer, minimum: 0, description: "after all deposits, and all reported payments"}
        spent: {type: integer, minimum: 0, description: "the running total of all that has left it"}
        due: {type: string, format: date-time, description: "when its notice ends the child, unless that serves it before"}
      additionalProperties: false
    ForeignPayments:
      type: object
      required: [payments]
      properties:
        payments: {type: array, items: {$ref: "#/components/schemas/ForeignPayment"}}
      additionalProperties: false
    ForeignPayment:
      type: object
      required: [transaction, state, payer, payee, amount, made]
      properties:
        transaction: {$ref: "#/components/schemas/Hash"}
        state: {type: string, enum: [under-way, arrived, returned]}
        payer: {type: string}
        payee: {type: string, description: "with the prefix of the other ledger"}
        payeeName: {type: string}
        amount: {$ref: "#/components/schemas/Amount"}
        reference: {type: string}
        made: {$ref: "#/components/schemas/Time"}
      additionalProperties: false
    ExitChoice:
      type: object
      required: [account, payee, approvals]
      properties:
        account: {type: string, pattern: "^[0-9a-f]{64}$", description: "its first key"}
        payee: {type: string, description: "with the prefix of the parent"}
        approvals: {type: array, items: {$ref: "#/components/schemas/ExitApproval"}, description: "of as many of its signers as are needed, ascending by key"}
      additionalProperties: false
    PartnerPassword:
      type: object
      required: [password]
      properties:
        password: {$ref: "#/components/schemas/Hash"}
      additionalProperties: false
    ExitApproval:
      type: object
      required: [key, signatureHex]
      properties:
        key: {$ref: "#/components/schemas/Hash"}
        signatureHex: {type: string}
      additionalProperties: false
    Pledge:
      type: object
      required: [act, id, address, moves]
      properties:
        act: {type: string, description: "open-tab, notice, settle, close-tab, open, locate, send, follow, report, end, return, exit, release, leave or withdraw"}
        id: {type: string, pattern: "^[0-9a-f]{64}$", description: "of the tab or the partnership"}
        address: {type: string, description: "where its units are"}
        moves: {type: array, items: {$ref: "#/components/schemas/PledgeMove"}, description: "in a history, only those of its address"}
      additionalProperties: false
    PledgeMove:
      type: object
      required: [from, to, amount]
      properties:
        from: {type: string}
        to: {type: string}
        amount: {$ref: "#/components/schemas/Amount"}
        reference: {type: string}
        foreignHex: {type: string, description: "the account in the other ledger, as 20 bytes"}
        foreignName: {type: string, description: "the name of that account"}
      additionalProperties: false
    NewKeys:
      type: object
      description: "of a change of the keys that control the account of the sender"
      required: [needed, signers, recoveryMillis]
      properties:
        needed: {type: integer, minimum: 1, description: "how many of the signers must sign"}
        signers: {type: array, items: {$ref: "#/components/schemas/Hash"}}
        recoveryMillis: {type: integer, minimum: 0, description: "the delay after which administrators can give the account other signers; 0 if they cannot"}
      additionalProperties: false
    RecoveredAccount:
      type: object
      description: "of a recovery by the administrators"
      required: [account, needed, signers, approvedBy]
      properties:
        account: {type: string}
        needed: {type: integer, minimum: 1, description: "how many of the signers must sign"}
        signers: {type: array, items: {$ref: "#/components/schemas/Hash"}}
        approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}
      additionalProperties: false
    InheritedPart:
      type: object
      description: "of one part of what a fork inherits"
      required: [balances, units, members, accountsWithKeys]
      properties:
        balances: {type: integer, minimum: 0}
        units: {$ref: "#/components/schemas/Amount"}
        members: {type: integer, minimum: 0}
        accountsWithKeys: {type: integer, minimum: 0}
      additionalProperties: false
    Standing:
      type: object
      required: [id, status]
      description: "the transaction and its status; for a dropped one only the id, the reason, the nonce and the expiry"
      properties:
        id: {$ref: "#/components/schemas/Hash"}
        sender: {type: string}
        nonce: {type: integer, minimum: 0}
        fee: {$ref: "#/components/schemas/Amount"}
        expiry: {$ref: "#/components/schemas/Height"}
        sizeBytes: {type: integer, minimum: 1}
        payments:
          type: array
          description: "of a transfer"
          items:
            type: object
            required: [to, amount]
            properties: {to: {type: string}, amount: {$ref: "#/components/schemas/Amount"}}
            additionalProperties: false
        recordHex: {type: string, pattern: "^([0-9a-f]{2})*$", description: "of a record of data"}
        fileRecord: {$ref: "#/components/schemas/FileRecord"}
        reference: {type: string, maxLength: 140, description: "of a payment: what it is for, as its sender says. In lists of transactions only if both are pending. Also of the transaction that stores it"}
        payment: {type: string, pattern: "^[0-9a-f]{64}$", description: "of a transaction that stores a reference: the payment it belongs to"}
        notarised: {$ref: "#/components/schemas/Hash"}
        staked: {$ref: "#/components/schemas/Amount"}
        unstaked: {$ref: "#/components/schemas/Amount"}
        withdrawn: {$ref: "#/components/schemas/Amount"}
        unstakedAt: {type: integer, minimum: 0, description: "of a withdrawal: the height at which it was unstaked"}
        validator: {type: string, pattern: "^[0-9a-f]{64}$", description: "the validator staked on"}
        goesOnWithout: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "validators declared permanently offline by the operators"}
        joined:
          type: object
          description: "of a new member"
          required: [member, role, invitation, name, approvedBy]
          properties: {member: {$ref: "#/components/schemas/Hash"}, role: {type: string, enum: [member, validator, admin, validator-admin]}, invitation: {$ref: "#/components/schemas/Hash"}, name: {type: string}, approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}}
          additionalProperties: false
        memberChange:
          type: object
          description: "of a decision of administrators about a member or an invitation"
          required: [member, role, approvedBy]
          properties: {member: {$ref: "#/components/schemas/Hash"}, role: {type: string, enum: [none, member, validator, admin, validator-admin]}, approvedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}}, notice: {type: boolean, description: "present if it only announces the removal of this administrator"}}
          additionalProperties: false
        newKeys: {$ref: "#/components/schemas/NewKeys"}
        recovers: {$ref: "#/components/schemas/RecoveredAccount"}
        validatorReady: {type: string, pattern: "^[0-9a-f]{64}$", description: "of the first sign of life of an appointed validator"}
        secretRenewedBy: {type: string, pattern: "^[0-9a-f]{64}$", description: "of a new secret: the administrator"}
        renamed: {type: string, pattern: "^[0-9a-f]{64}$", description: "of a new name: the member"}
        newName: {type: string}
        inherited: {$ref: "#/components/schemas/InheritedPart"}
        booking: {$ref: "#/components/schemas/Booking"}
        asks: {type: array, items: {$ref: "#/components/schemas/Asked"}}
        answer: {type: string, description: "accept, decline, withdraw or stop, for the request in booking. Paying a single request has payments instead"}
        collects: {$ref: "#/components/schemas/Collected"}
        pledge: {$ref: "#/components/schemas/Pledge"}
        signsFor: {type: string, description: "the shared account for which the sender acts as one of its signers"}
        act: {type: string, description: "of such a signer: ask, or an answer"}
        requests: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "of such a signer: what it acts on"}
        setting: {type: string, description: "of a vote for a setting, as in /v1/settings"}
        member: {type: string, pattern: "^[0-9a-f]{64}$", description: "of such a vote: the treasury, or the member whose limit it is"}
        value: {type: integer, minimum: 0, description: "of such a vote; absent for the default"}
        expiresAt: {type: string, format: date-time, description: "the expiry, if it is a time: from 10^12 on it counts Unix milliseconds"}
        signedBy: {type: array, items: {$ref: "#/components/schemas/Hash"}, description: "the keys that have signed, unless that is the first key of the account alone"}
        status: {type: string, enum: [pending, available, justified, final, conflict, dropped], description: "pending: not in a block yet; available to conflict: status of its block"}
        delay: {type: string, description: "pending: what keeps it out of the next block, as text; absent if nothing does"}
        missingNonce: {type: integer, minimum: 0, description: "pending: the lowest earlier nonce of its sender that no waiting transaction has"}
        obstacle: {type: string, pattern: "^[a-z-]+$", description: "pending: the fault for which this peer keeps it outside the mempool"}
        isVoid: {type: boolean, description: "with obstacle: whether it violates a rule on the present chain, so that it is dropped when that is final"}
        revertedFrom: {type: integer, minimum: 0, description: "pending: height of the abandoned block that included it"}
        contested: {type: string, description: "dropped by a replacement: its sender. It can be made until another one with its nonce is final"}
        reason: {type: string, description: "why it was dropped, as text; it is in no block, and may be submitted again"}
        fault: {type: string, pattern: "^[a-z-]+$", description: "why it was dropped: nonce-used, transaction-failed, transaction-expired, conflicting-transaction, balance-too-low, …"}
        height: {$ref: "#/components/schemas/Height"}
        block: {$ref: "#/components/schemas/Hash"}
        time: {type: string, format: date-time, description: "time of its block"}
        depth: {$ref: "#/components/schemas/Depth"}
        backing: {$ref: "#/components/schemas/Backing"}
        finalAt: {$ref: "#/components/schemas/FinalAt"}
        finalBefore: {$ref: "#/components/schemas/FinalBefore"}
      additionalProperties: false
    Submission:
      type: object
      required: [transaction]
      properties: {transaction: {type: string, format: byte, description: "canonical bytes in Base64"}, attempt: {type: string, pattern: "^[0-9a-f]{32}$", description: "the epoch of /v1/network and 16 random hex digits; all copies of this item get one verdict"}}
    Marks:
      type: object
      required: [account, marks]
      additionalProperties: false
      properties:
        account: {type: string}
        missingNonce: {type: integer, minimum: 0, description: "waiting transactions of the account are behind it"}
        cancelled:
          type: array
          description: those of `sent` whose cancellation waits or is in a block
          items: {$ref: "#/components/schemas/Hash"}
        marks:
          type: array
          items:
            type: object
            required: [mark, state]
            additionalProperties: false
            properties:
              mark: {$ref: "#/components/schemas/Hash"}
              state: {type: string, enum: [unused, pending, agreed, booked, final], description: "agreed: by several signers, and not collected yet; booked: in a block"}
              id: {$ref: "#/components/schemas/Hash"}
              transaction: {type: string, description: "the one that pays, in Base64; absent if that was before a fork"}
    SubmittedItem:
      type: object
      required: [status, id, level]
      properties: {status: {type: integer, enum: [200, 202]}, id: {$ref: "#/components/schemas/Hash"}, level: {type: string, enum: [logged, known]}}
      additionalProperties: false
    Submitted:
      type: object
      required: [id, level]
      properties: {id: {$ref: "#/components/schemas/Hash"}, level: {type: string, enum: [logged, known]}}
      additionalProperties: false
    Account:
      type: object
      required: [address, balance, nonce, nextNonce]
      properties:
        address: {type: string}
        balance: {$ref: "#/components/schemas/Amount"}
        nonce: {type: integer, minimum: 0, description: "nonce of the next transaction, ignoring the mempool"}
        nextNonce: {type: integer, minimum: 0, description: "nonce of the next transaction after the pending ones up to the first gap"}
        heldUp:
          type: array
          description: "the first 256 payments behind that gap, which the next transaction releases; absent if there are none"
          items:
            type: object
            required: [id, to, amount]
            properties: {id: {$ref: "#/components/schemas/Hash"}, to: {type: string}, amount: {$ref: "#/components/schemas/Amount"}}
            additionalProperties: false
        heldUpRemovals:
          type: array
          description: "the first 256 transactions behind that gap that remove or erase files; absent if there are none"
          items: {$ref: "#/components/schemas/Hash"}
        debt: {type: integer, minimum: 0, description: "what it owes, while its balance is 0; otherwise absent"}
        keys:
          type: object
          description: "absent if the account has never changed them"
          required: [firstKey, needed, signers, recoveryMillis, sequence]
          properties:
            firstKey: {type: string, pattern: "^[0-9a-f]{64}$", description: "gives the account its address, and is the sender of its transactions"}
            needed: {type: integer, minimum: 1, description: "how many of the signers must sign"}
            signers: {type: array, items: {$ref: "#/components/schemas/Hash"}}
            recoveryMillis: {type: integer, minimum: 0, description: "the delay after which administrators can give the account other signers; 0 if they cannot"}
            sequence: {type: integer, minimum: 1, description: "how often the keys have changed, recoveries included"}
            recovery:
              type: object
              description: "one that administrators have started, and to which the signers can object until it is due"
              required: [needed, signers, due]
              properties:
                needed: {type: integer, minimum: 1, description: "how many of the signers must sign"}
                signers: {type: array, items: {$ref: "#/components/schemas/Hash"}}
                due: {$ref: "#/components/schemas/Time"}
              additionalProperties: false
          additionalProperties: false
      additionalProperties: false
    History:
      type: object
      required: [address, indexedTo, lines]
      properties:
        address: {type: string}
        indexedTo: {type: integer, description: "height up to which the history is complete"}
        opening: {type: integer, minimum: 0, description: "the balance at genesis, which has no line"}
        next: {type: string, description: "cursor for the next page; absent on the last one. With a filter, a page may be short or empty and still have it"}
        lines:
          type: array
          items:
            type: object
            required: [height, time, block, kind, id, sent, received, cursor]
            properties:
              height: {$ref: "#/components/schemas/Height"}
              time: {$ref: "#/components/schemas/Time"}
              block: {$ref: "#/components/schemas/Hash"}
              kind: {type: string, enum: [reward, transaction]}
              id: {$ref: "#/components/schemas/Hash"}
              sent: {$ref: "#/components/schemas/Amount"}
              received: {$ref: "#/components/schemas/Amount"}
              from: {type: string, description: "sender of a received payment"}
              to: {type: array, minItems: 1, items: {type: string}, description: "recipients of sent payments, each once"}
              notarised: {type: string, pattern: "^[0-9a-f]{64}$", description: "SHA-256 of a notarised file"}
              failed: {type: string, pattern: "^[0-9a-f]{64}$", description: "the transaction whose failure this one records"}
              reference: {type: string, maxLength: 140, description: "what the payment is for, as its sender says; also of the transaction that stores it"}
              payment: {type: string, pattern: "^[0-9a-f]{64}$", description: "of a transaction that stores a reference: the payment it belongs to"}
              cursor: {type: string, description: "position in the chain, for before"}
              booking: {$ref: "#/components/schemas/Booking"}
              pledge: {$ref: "#/components/schemas/Pledge"}
              movements: {type: array, items: {$ref: "#/components/schemas/Movement"}, description: "those of which this address is the payer or the payee"}
            additionalProperties: false
      additionalProperties: false
    Stake:
      type: object
      required: [address, validator, staked, leastStake, lockedSeconds, leaving, isGuilty, stakedByAll, exitSeconds]
      properties:
        address: {type: string}
        validator: {$ref: "#/components/schemas/Hash"}
        staked: {$ref: "#/components/schemas/Amount"}
        leastStake: {type: integer, minimum: 1, description: "minimum amount to stake, and to leave staked"}
        lockedSeconds: {type: integer, minimum: 1, description: "how long unstaked units stay locked, at the normal block rate"}
        leaving:
          type: array
          items:
            type: object
            required: [unstakedAt, units, due, freeAt, secondsLeft]
            properties:
              unstakedAt: {$ref: "#/components/schemas/Height"}
              units: {$ref: "#/components/schemas/Amount"}
              due: {type: integer, minimum: 0, description: "amount that is returned: all of it, or half if the validator was proven guilty"}
              freeAt: {type: integer, minimum: 0, description: "height of the first block that may return it"}
              secondsLeft: {type: integer, minimum: 0, description: "time until then, at the normal block rate; 0 if it may be withdrawn now"}
            additionalProperties: false
        isGuilty: {type: boolean, description: "whether the validator was proven to have signed two contradicting votes: its stake does not count, and half of it is lost"}
        stakedByAll: {type: integer, minimum: 0, description: "total staked on the validator, by all addresses"}
        exitSeconds: {type: integer, minimum: 0, description: "how long the validator must stay online after all of that is unstaked, at the normal block rate"}
        exit: {$ref: "#/components/schemas/Exit"}
      additionalProperties: false
    Mempool:
      type: object
      required: [size, transactions]
      properties:
        size: {type: integer, minimum: 0, description: "number of all pending transactions"}
        transactions: {type: array, items: {$ref: "#/components/schemas/Transaction"}}
        next: {type: string, description: "cursor for the next page; absent on the last one"}
      additionalProperties: false
    Bans:
      type: object
      required: [bans]
      properties:
        bans:
          type: array
          items:
            type: object
            required: [whom, reason, until]
            properties:
              whom: {type: string, description: "node id or host"}
              reason: {type: string}
              until: {type: string, format: date-time}
            additionalProperties: false
      additionalProperties: false
    Certificate:
      type: object
      required: [slot, block, signers, voters, header, certificate]
      properties:
        slot: {type: integer, minimum: 0, description: "slot of the final checkpoint"}
        block: {type: string, pattern: "^[0-9a-f]{64}$", description: "id of its block"}
        signers: {type: integer, minimum: 1}
        voters: {type: integer, minimum: 1, description: "number of validators that could have signed"}
        header: {type: string, pattern: "^([0-9a-f]{2})+$", description: "canonical bytes of the header that contains their hash"}
        certificate: {type: string, pattern: "^([0-9a-f]{2})+$", description: "canonical bytes"}
      additionalProperties: false
    Capsule:
      type: object
      required: [capsule, doors, trackers]
      properties:
        capsule: {type: string, pattern: "^kindling:"}
        doors: {type: integer, minimum: 0, description: "number of bootstrap peers"}
        trackers: {type: integer, minimum: 0, description: "number of trackers; with neither, the capsule cannot be used to join"}
        renewedSecret:
          type: object
          description: "for an invitation to a private network whose secret was renewed; else absent"
          required: [number, hex]
          properties:
            number: {type: integer, minimum: 1}
            hex: {$ref: "#/components/schemas/Hash"}
          additionalProperties: false
      additionalProperties: false
