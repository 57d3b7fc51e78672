openapi: 3.1.0
info:
  title: Scrip
  version: 1.0.0
  summary: Redemption engine for coupons, vouchers and gift cards.
  description: |
    Paths, field names, status values and error keys are those of Voucherify's API v1, so its SDKs work after the address is
    changed. Additions say so.

    Money is in minor units of the currency (JPY 500 is 500 yen). Times are RFC 3339 in UTC with milliseconds. Unknown fields of
    a request are ignored; null means absent, except where a field lists null as a type. A field of Voucherify's that would
    restrict, lock or discount and that this version does not carry out is refused with not_supported. Every failure says in
    outcome whether nothing was done or the outcome is unknown. docs/errors has a page for every key.

    An answer with the header X-Defaults: voucherify may lack the members that its operation names in x-voucherify-omits, while
    they are empty. Only keys of a project with the defaults of Voucherify get such answers.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - {url: 'http://127.0.0.1:8080'}
security:
  - {appId: [], appToken: []}
  - {bearer: []}
tags:
  - {name: vouchers}
  - {name: campaigns}
  - {name: promotions}
  - {name: validation rules}
  - {name: validations}
  - {name: redemptions}
  - {name: customers}
  - {name: orders}
  - {name: branches}
  - {name: products}
  - {name: metadata schemas}
  - {name: management}
  - {name: publications}
  - {name: requests}
  - {name: loyalty}
  - {name: referrals}
  - {name: jobs}
  - {name: events}
  - {name: access}
  - {name: public keys}
  - {name: people}
  - {name: portal}
paths:
  /v1/vouchers:
    get:
      operationId: listVouchers
      tags: [vouchers]
      summary: List vouchers
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/TypeFilter'
        - $ref: '#/components/parameters/ReferralFilter'
        - $ref: '#/components/parameters/ActiveFilter'
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/CampaignIdFilter'
        - $ref: '#/components/parameters/CustomerFilter'
        - $ref: '#/components/parameters/HolderFilter'
        - $ref: '#/components/parameters/CodeFilter'
        - {name: read_out, in: query, schema: {type: string}, description: 'An addition to the Voucherify API. A whole code as somebody reads it out: with or without blanks and dashes, in capitals or not. At most eight codes answer, on one page.'}
        - $ref: '#/components/parameters/CategoryFilter'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createRandomVoucher
      tags: [vouchers]
      summary: Create a voucher with a random code
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VoucherCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/import:
    post:
      operationId: importVouchers
      tags: [vouchers]
      summary: Import vouchers from JSON
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/VoucherCreate'}}
      responses:
        '200':
          description: With dry=true. Nothing was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/importCSV:
    post:
      operationId: importVouchersCSV
      tags: [vouchers]
      summary: Import vouchers from a CSV file
      description: 'Rows that name a campaign go to it. One that is missing is made with the job, of what the file says.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: With dry=true. Nothing was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}:
    get:
      operationId: getVoucher
      tags: [vouchers]
      summary: Read a voucher
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Code'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createVoucher
      tags: [vouchers]
      summary: Create a voucher with this code
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VoucherCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateVoucher
      tags: [vouchers]
      summary: Change a voucher; null clears a field
      parameters:
        - $ref: '#/components/parameters/Code'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VoucherUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteVoucher
      tags: [vouchers]
      summary: Delete a voucher; its redemptions stay
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/Force'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/activation:
    post:
      operationId: activateCard
      tags: [vouchers]
      summary: Sell a blank gift card
      description: 'An addition to the Voucherify API. Writes a paid order with one line, and answers when the amount is on the card.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CardActivation'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SoldCard'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/replacement:
    post:
      operationId: replaceCard
      tags: [vouchers]
      summary: Replace a lost gift card
      description: 'An addition to the Voucherify API. Switches the card off, and moves its money to a new one with the same terms, which the answer is. Asked again it finishes what was begun, and answers with the same card.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CardReplacement'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/enable:
    post:
      operationId: enableVoucher
      tags: [vouchers]
      summary: Enable a voucher
      description: 'Once acknowledged it holds for every later answer.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/disable:
    post:
      operationId: disableVoucher
      tags: [vouchers]
      summary: Disable a voucher
      description: 'Once acknowledged it holds for every later answer.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/pin-wait:
    delete:
      operationId: endPINWait
      tags: [vouchers]
      summary: Let a card take its PIN again
      description: 'An addition to the Voucherify API. Ends the wait after wrong PINs, and forgets them. A card that does not wait stays as it is.'
      parameters:
        - $ref: '#/components/parameters/Code'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/balance:
    post:
      operationId: changeBalance
      tags: [vouchers]
      summary: Add to or take from a gift card or a loyalty card
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BalanceChange'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BalanceResponse'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/sessions/{sessionKey}:
    delete:
      operationId: releaseSession
      tags: [validations]
      summary: Let go what a session has reserved of a voucher
      description: 'Succeeds also when the session had reserved nothing of it, or its time was over.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - {name: sessionKey, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: The session holds nothing of the voucher.}
        default: {$ref: '#/components/responses/Error'}
  /v1/sessions/{sessionKey}:
    delete:
      operationId: endSession
      tags: [validations]
      summary: Let go all that a session has reserved
      description: 'Codes, cards and promotion tiers. Succeeds also when the session had reserved nothing, or its time was over.'
      parameters:
        - {name: sessionKey, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: The session holds nothing.}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/transactions:
    get:
      operationId: listVoucherTransactions
      tags: [vouchers]
      summary: The ledger of a gift card or a loyalty card
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/publish:
    post:
      operationId: publishVoucher
      tags: [publications]
      summary: The older path of POST /v1/publications
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: join_once, in: query, schema: {type: boolean}, description: 'A customer who has a code of the campaign gets that code again.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/publications:
    get:
      operationId: listVoucherPublications
      tags: [publications]
      summary: The publications of a code
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublicationList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/transactions/export:
    post:
      operationId: exportTransactions
      tags: [exports]
      summary: Export the ledger of a card
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/transactions/export:
    post:
      operationId: exportCampaignTransactions
      tags: [exports]
      summary: Export the ledgers of the cards of a campaign
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
  /v1/exports:
    post:
      operationId: createExport
      tags: [exports]
      summary: Write objects to a file
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listExports
      tags: [exports]
      summary: List exports
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExportList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/exports/{exportId}:
    get:
      operationId: getExport
      tags: [exports]
      summary: Read an export, or its file
      description: 'With the token of result.url the answer is the file, and no key is needed. Range gives a part of it, with status 206.'
      parameters:
        - $ref: '#/components/parameters/ExportId'
        - $ref: '#/components/parameters/ExportToken'
        - $ref: '#/components/parameters/ForSpreadsheet'
        - $ref: '#/components/parameters/Range'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
        '206':
          description: A part of the file.
          content:
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteExport
      tags: [exports]
      summary: Delete an export with its file
      parameters:
        - $ref: '#/components/parameters/ExportId'
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests:
    get:
      operationId: listRequests
      tags: [requests]
      summary: List requests
      description: 'An addition to the Voucherify API. A change that is refused with release_required becomes one if it is sent with the header X-Scrip-Ask, whose value is the reason, percent-encoded: the answer is then release_requested, with its id as resource_id.'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Requests'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: askForFile
      tags: [requests]
      summary: Ask for a file of the free codes of a campaign
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FileRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}:
    get:
      operationId: getRequest
      tags: [requests]
      summary: Read a request
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/AskedId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: withdrawRequest
      tags: [requests]
      summary: Take a request back
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/AskedId'
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}/release:
    post:
      operationId: releaseRequest
      tags: [requests]
      summary: Release a request, and carry it out
      description: 'An addition to the Voucherify API. For an owner or admin who has not asked for it, or a key that she has made.'
      parameters:
        - $ref: '#/components/parameters/AskedId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}/decline:
    post:
      operationId: declineRequest
      tags: [requests]
      summary: Decline a request
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/AskedId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RequestDecline'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}/file:
    get:
      operationId: getRequestedFile
      tags: [requests]
      summary: Load the file that was given
      description: 'An addition to the Voucherify API. For who has asked, and nobody else.'
      parameters:
        - $ref: '#/components/parameters/AskedId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Done.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/kept-codes:
    get:
      operationId: getKeptCodes
      tags: [exports]
      summary: Count the free codes of a campaign, and those that files keep
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeptCodes'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/kept-codes/{fileId}:
    delete:
      operationId: freeKeptCodes
      tags: [exports]
      summary: Let the codes of a file be handed out again
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: fileId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /v1/liability:
    get:
      operationId: getLiability
      tags: [vouchers]
      summary: What is owed on gift cards
      description: 'An addition to the Voucherify API. What the cards held at two instants and what moved between them, by currency. An instant that is past gets the same answer for ever.'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - {name: from, in: query, schema: {type: string, format: date-time}, description: 'The instant of opening; without it, before the first card.'}
        - {name: to, in: query, schema: {type: string, format: date-time}, description: 'The instant of closing, of which nothing is in it yet; without it, now.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Liability'}
        default: {$ref: '#/components/responses/Error'}
  /v1/branches:
    post:
      operationId: putBranch
      tags: [branches]
      summary: Create a branch, or change the one with that source id
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BranchPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branch'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listBranches
      tags: [branches]
      summary: List branches
      description: 'An addition to the Voucherify API. Also those that are closed.'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BranchList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/branches/{branchId}:
    get:
      operationId: getBranch
      tags: [branches]
      summary: Read a branch
      description: 'An addition to the Voucherify API.'
      parameters:
        - {name: branchId, in: path, required: true, schema: {type: string}, description: 'Its id or source id.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branch'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateBranch
      tags: [branches]
      summary: Change or close a branch
      description: 'An addition to the Voucherify API. What is absent stays. No sum of the past changes.'
      parameters:
        - {name: branchId, in: path, required: true, schema: {type: string}, description: 'Its id or source id.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BranchPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branch'}
        default: {$ref: '#/components/responses/Error'}
  /v1/tills:
    post:
      operationId: putTill
      tags: [branches]
      summary: Create a till, or change the one with that source id
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TillPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Till'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listTills
      tags: [branches]
      summary: List tills
      description: 'An addition to the Voucherify API. Also those that are closed.'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TillList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/tills/{tillId}:
    get:
      operationId: getTill
      tags: [branches]
      summary: Read a till
      description: 'An addition to the Voucherify API.'
      parameters:
        - {name: tillId, in: path, required: true, schema: {type: string}, description: 'Its id or source id.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Till'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateTill
      tags: [branches]
      summary: Change or close a till
      description: 'An addition to the Voucherify API. What is absent stays. No sum of the past changes.'
      parameters:
        - {name: tillId, in: path, required: true, schema: {type: string}, description: 'Its id or source id.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TillPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Till'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/branches:
    get:
      operationId: listBranchBudgets
      tags: [branches]
      summary: The branches of a campaign, with what each has taken of its limits
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BranchBudgetList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/day-sums:
    get:
      operationId: getDaySums
      tags: [branches]
      summary: What was redeemed, sold and undone on a day, by branch and by till
      description: 'An addition to the Voucherify API.'
      parameters:
        - {name: date, in: query, schema: {type: string, format: date}, description: 'A day of the project''s time zone; without it, today.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DaySums'}
        default: {$ref: '#/components/responses/Error'}
  /v1/day-sums.csv:
    get:
      operationId: exportDaySums
      tags: [branches]
      summary: The sums of a day as a file
      description: 'An addition to the Voucherify API. The first column says of what a row is the sum. Amounts have decimals.'
      parameters:
        - {name: date, in: query, schema: {type: string, format: date}, description: 'A day of the project''s time zone; without it, today.'}
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Done.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/till/day:
    get:
      operationId: getTillDay
      tags: [branches]
      summary: The sums of today at the till of the caller
      description: 'An addition to the Voucherify API. A member of the team who is at no till gets what she has done herself at none; such a key gets no rows.'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DaySums'}
        default: {$ref: '#/components/responses/Error'}
  /v1/discount-costs:
    get:
      operationId: getDiscountCosts
      tags: [campaigns]
      summary: What discounts have cost on some days, by campaign
      description: 'An addition to the Voucherify API. Days are those of the project''s time zone, and at most 400.'
      parameters:
        - {name: from, in: query, schema: {type: string, format: date}, description: 'The first day; without it, 29 before the last.'}
        - {name: to, in: query, schema: {type: string, format: date}, description: 'The last day; without it, today.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DiscountCosts'}
        default: {$ref: '#/components/responses/Error'}
  /v1/liability/cards:
    get:
      operationId: listOwedCards
      tags: [vouchers]
      summary: The gift cards that had money at an instant
      description: 'An addition to the Voucherify API. The newest first, also those that were spent or deleted since. All pages sum up to the closing of GET /v1/liability. A page may have fewer cards than were asked for though there are more.'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - {name: to, in: query, schema: {type: string, format: date-time}, description: 'The instant of closing, of which nothing is in it yet; without it, now.'}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OwedCards'}
        default: {$ref: '#/components/responses/Error'}
  /v1/liability/cards.csv:
    get:
      operationId: exportOwedCards
      tags: [vouchers]
      summary: All gift cards that had money at an instant, as a stream
      description: 'An addition to the Voucherify API. The column Owed has decimals, and sums up to the closing of GET /v1/liability in each currency. Who may not list codes whole gets their last four characters.'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - {name: to, in: query, schema: {type: string, format: date-time}, description: 'The instant of closing, of which nothing is in it yet; without it, now.'}
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Done.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/timeline:
    get:
      operationId: listVoucherTimeline
      tags: [vouchers]
      summary: Everything that happened to a voucher
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/validate:
    post:
      operationId: validateVoucher
      tags: [validations]
      summary: Validate one voucher (older form)
      description: 'An unknown code answers 200 with valid: false.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/Now'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OlderRedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherValidation'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/redemption:
    get:
      operationId: listVoucherRedemptions
      tags: [redemptions]
      summary: Redemptions and rollbacks of a voucher
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherRedemptionList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: redeemVoucher
      tags: [redemptions]
      summary: Redeem one voucher (older form)
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/Now'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OlderRedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/RedemptionMinimal'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns:
    get:
      operationId: listCampaigns
      tags: [campaigns]
      summary: List campaigns
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/CampaignStatusFilter'
        - $ref: '#/components/parameters/VoucherTypeFilter'
        - $ref: '#/components/parameters/CampaignTypeFilter'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createCampaign
      x-voucherify-omits: [metadata, vouchers_count]
      tags: [campaigns]
      summary: Create a campaign
      description: 'With more than one voucher the answer says vouchers_generation_status: IN_PROGRESS and the codes come from a job.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}:
    get:
      operationId: getCampaign
      tags: [campaigns]
      summary: Read a campaign by id or name
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateCampaign
      tags: [campaigns]
      summary: Change a campaign; null clears a field
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteCampaign
      tags: [campaigns]
      summary: Delete a campaign and its vouchers
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Force'
      responses:
        '202':
          description: A job was made; nothing of the campaign can be redeemed any more.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/enable:
    post:
      operationId: enableCampaign
      tags: [campaigns]
      summary: Enable a campaign
      description: 'Once acknowledged it holds for every later answer.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/disable:
    post:
      operationId: disableCampaign
      tags: [campaigns]
      summary: Disable a campaign
      description: 'Once acknowledged it holds for every later answer.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/summary:
    get:
      operationId: getCampaignSummary
      tags: [campaigns]
      summary: Counts of a campaign
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: defaults, in: query, schema: {type: string, enum: [scrip, voucherify]}, description: 'Ours. In whose form the answer is; without it the defaults of the project say so.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {oneOf: [{$ref: '#/components/schemas/CampaignSummary'}, {$ref: '#/components/schemas/CampaignTotals'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/live:
    get:
      operationId: getCampaignLive
      tags: [campaigns]
      summary: A campaign as it goes
      description: 'An addition to the Voucherify API. For a screen that shows a sale: who asks twice a second is late by a second at most, and has the last two minutes after a pause, too.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignLive'}
        default: {$ref: '#/components/responses/Error'}
  /v1/overview/campaigns:
    get:
      operationId: getCampaignOverview
      tags: [campaigns]
      summary: How campaigns are going
      description: 'An addition to the Voucherify API. Running campaigns come first, and among them those that need somebody; then scheduled and paused ones, drafts, and those that have ended.'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - {name: state, in: query, schema: {type: string, enum: [running, scheduled, paused, draft, ended, open]}, description: 'open is all but ended.'}
        - {name: campaign_type, in: query, schema: {type: string, enum: [DISCOUNT_COUPONS, GIFT_VOUCHERS, LOYALTY_PROGRAM, PROMOTION, REFERRAL_PROGRAM]}}
        - {name: search, in: query, schema: {type: string}, description: 'The id, or a part of the name, the description or the category. For who may list codes, a whole code of the campaign, too.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignOverview'}
        default: {$ref: '#/components/responses/Error'}
  /v1/overview/week:
    get:
      operationId: getWeekOverview
      tags: [campaigns]
      summary: This week beside the last one
      description: 'An addition to the Voucherify API. Both begin on Monday and end at the same minute of the same day, by the clocks of the project.'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WeekOverview'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/report:
    get:
      operationId: getCampaignReport
      tags: [campaigns]
      summary: What happened in a campaign, by day
      description: 'An addition to the Voucherify API. Days are those of the clocks of the project. The sums are those of an export of the same days.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: from, in: query, schema: {type: string, format: date}, description: 'The first day; without it, thirty days are shown.'}
        - {name: to, in: query, schema: {type: string, format: date}, description: 'The last day, whole; without it, today. At most 400 days.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignReport'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/preflight:
    post:
      operationId: preflightCampaign
      tags: [campaigns]
      summary: What would come of a campaign, or of a change of one
      description: 'An addition to the Voucherify API. The most that it can cost, how easily its codes are guessed, and what else applies to the same carts when it starts. Changes nothing.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PreflightRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Preflight'}
        default: {$ref: '#/components/responses/Error'}
  /v1/codes.csv:
    get:
      operationId: exportCodes
      tags: [vouchers]
      summary: All codes of the project as a stream
      description: 'An addition to the Voucherify API. The columns are those that the import reads, with the terms of each code and of its campaign.'
      parameters:
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Done.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/codes.csv:
    get:
      operationId: exportCampaignCodes
      tags: [campaigns]
      summary: All codes of a campaign as a stream
      description: 'An addition to the Voucherify API. The columns are those that the import reads, with the terms of each code.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Done.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/vouchers:
    post:
      operationId: generateVouchers
      tags: [campaigns]
      summary: Add generated vouchers
      description: 'One voucher answers 200 with it, several answer 202 with a job.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/VouchersCount'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GenerateRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        '202':
          description: A job was made.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/vouchers/{code}:
    post:
      operationId: addVoucher
      tags: [campaigns]
      summary: Add a voucher with this code
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GenerateRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/import:
    post:
      operationId: importCampaignVouchers
      tags: [campaigns]
      summary: Import codes into a campaign from JSON
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/VoucherCreate'}}
      responses:
        '200':
          description: With dry=true. Nothing was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/importCSV:
    post:
      operationId: importCampaignVouchersCSV
      tags: [campaigns]
      summary: Import codes into a campaign from a CSV file
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: With dry=true. Nothing was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validations:
    post:
      operationId: validate
      tags: [validations]
      summary: Would this redeem?
      description: 'HTTP 200 also when the answer is no. Nothing is changed.'
      parameters:
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/Now'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/ValidationResponse'}, {$ref: '#/components/schemas/ValidationResponseMinimal'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/explain:
    post:
      operationId: explain
      tags: [validations]
      summary: Why, or why not
      description: 'An addition to the Voucherify API. Runs the same checks as a redemption and lists each in the order of precedence, actual against wanted; now asks for another instant. Nothing is changed.'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExplainResponse'}
        default: {$ref: '#/components/responses/Error'}
  /v1/prospects/{offerId}:
    get:
      operationId: getProspect
      tags: [validations]
      summary: What would refuse a code, whatever is bought
      description: 'An addition to the Voucherify API. checks has only those that fail now with any order and in any branch; terms has what the code asks of a sale. Needs the scope try, too, and with a customer the scope customers.'
      parameters:
        - {name: offerId, in: path, required: true, schema: {type: string}, description: 'The id of a code, or a campaign for a code that it could give.'}
        - {name: customer, in: query, schema: {type: string}, description: 'The id or source_id. Without it, what is asked of a customer is left out.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExplainedRedeemable'}
        default: {$ref: '#/components/responses/Error'}
  /v1/find:
    post:
      operationId: find
      tags: [events]
      summary: What a text leads to
      description: 'An addition to the Voucherify API. Finds codes, customers, orders, redemptions, campaigns and refused requests, the most certain first, at most 8 of a kind. People find what their role may read.'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FindRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FoundList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions:
    get:
      operationId: listRedemptions
      tags: [redemptions]
      summary: List redemptions
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/RelatedTypeFilter'
        - $ref: '#/components/parameters/RelatedIdFilter'
        - $ref: '#/components/parameters/ResultFilter'
        - $ref: '#/components/parameters/StatusFilter'
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/CustomerFilter'
        - $ref: '#/components/parameters/VoucherFilter'
        - $ref: '#/components/parameters/OrderFilter'
        - {name: with_rollbacks, in: query, schema: {type: boolean}, description: 'An addition to the Voucherify API. Lists the rollbacks, too, each at its own date. Not together with status.'}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedemptionList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: redeem
      tags: [redemptions]
      summary: Redeem
      description: 'A success is on disk before it is sent. A refusal is 4xx with its key. 504 outcome_unknown: ask again with the same Idempotency-Key.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/Now'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/RedeemResponse'}, {$ref: '#/components/schemas/RedeemResponseMinimal'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/batch:
    post:
      operationId: redeemBatch
      tags: [redemptions]
      summary: Redeem many, each for itself
      description: 'An addition to the Voucherify API. One result for each item, in order, with the status that it would have alone: a 200 may hold nothing but refusals. A key that occurs twice is decided once. At most 8 MiB; a large batch may wait for others before it is begun, or is refused as a whole with 429 and nothing done.'
      parameters:
        - $ref: '#/components/parameters/NotDry'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BatchRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/BatchResponse'}, {$ref: '#/components/schemas/BatchResponseMinimal'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}:
    get:
      operationId: getRedemption
      tags: [redemptions]
      summary: Read a redemption, rollback or return
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RedemptionId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {oneOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/Rollback'}, {$ref: '#/components/schemas/Return'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}/rollback:
    post:
      operationId: rollback
      tags: [redemptions]
      summary: Give back a redemption, whole or in part
      parameters:
        - $ref: '#/components/parameters/NotDry'
        - $ref: '#/components/parameters/RedemptionId'
        - $ref: '#/components/parameters/Reason'
        - $ref: '#/components/parameters/NoAmount'
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RollbackRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rollback'}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}/rollbacks:
    post:
      operationId: rollbackStack
      tags: [redemptions]
      summary: Give back a redemption (stack form)
      parameters:
        - $ref: '#/components/parameters/NotDry'
        - $ref: '#/components/parameters/RedemptionId'
        - $ref: '#/components/parameters/Reason'
        - $ref: '#/components/parameters/NoAmount'
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RollbackRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RollbacksResponse'}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}/returns:
    post:
      operationId: returnGoods
      tags: [redemptions]
      summary: Take goods of an order back
      description: 'An addition to the Voucherify API. Says what the customer gets for goods that came back, and gives gift cards and budgets theirs. The codes stay used.'
      parameters:
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/RedemptionId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReturnRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Return'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers:
    get:
      operationId: listCustomers
      tags: [customers]
      summary: List customers
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EmailFilter'
        - $ref: '#/components/parameters/NameFilter'
        - $ref: '#/components/parameters/CityFilter'
        - {name: segment_id, in: query, schema: {type: string}, description: 'The id or the name of a segment. A page may then be shorter than limit, and total is an estimate.'}
        - $ref: '#/components/parameters/StartingAfter'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomerList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createCustomer
      x-voucherify-omits: [assets, metadata]
      tags: [customers]
      summary: Create a customer, or update the one with the id, source_id, e-mail address or phone
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}:
    get:
      operationId: getCustomer
      tags: [customers]
      summary: Read a customer by id or source_id
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/CustomerId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateCustomer
      tags: [customers]
      summary: Change a customer; null clears a field
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteCustomer
      tags: [customers]
      summary: Delete a customer
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      responses:
        '204': {description: Deleted; its profile cannot be read any more.}
        default: {$ref: '#/components/responses/Error'}
  /v1/consents:
    get:
      operationId: listConsents
      tags: [customers]
      summary: List what customers can agree to
      description: 'Consents are the booleans in the metadata schema of customers.'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Consents'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/consents:
    put:
      operationId: updateConsents
      tags: [customers]
      summary: Keep what a customer agrees to
      description: 'They become metadata of the customer.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: {type: boolean}}
      responses:
        '204': {description: Kept.}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/permanent-deletion:
    post:
      operationId: deleteCustomerPermanently
      x-voucherify-omits: [customer_events, order_events]
      tags: [customers]
      summary: Delete a customer, with an answer
      description: 'The same as DELETE of the customer.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Deleted; its profile cannot be read any more.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PermanentDeletion'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/redeemables:
    get:
      operationId: listCustomerRedeemables
      tags: [customers]
      summary: The codes in the wallet of a customer
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedeemableList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/activity:
    get:
      operationId: listCustomerActivity
      tags: [customers]
      summary: What happened to a customer
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
        - {name: type, in: query, schema: {type: string}, description: 'The type of an event, as voucher.published.'}
        - {name: campaign_type, in: query, schema: {type: string}, description: 'Only what is about a campaign of this type, as LOYALTY_PROGRAM.'}
        - {name: category, in: query, schema: {type: string}, description: 'ACTION is what the customer did, EFFECT all the rest.'}
        - {name: campaign_id, in: query, schema: {type: string}}
        - {name: start_date, in: query, schema: {type: string, format: date-time}}
        - {name: end_date, in: query, schema: {type: string, format: date-time}, description: Exclusive.}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/activities:
    get:
      operationId: listCustomerActivities
      tags: [customers]
      summary: The same under its older path
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
        - {name: type, in: query, schema: {type: string}, description: 'The type of an event, as voucher.published.'}
        - {name: campaign_type, in: query, schema: {type: string}, description: 'Only what is about a campaign of this type, as LOYALTY_PROGRAM.'}
        - {name: category, in: query, schema: {type: string}, description: 'ACTION is what the customer did, EFFECT all the rest.'}
        - {name: campaign_id, in: query, schema: {type: string}}
        - {name: start_date, in: query, schema: {type: string, format: date-time}}
        - {name: end_date, in: query, schema: {type: string, format: date-time}, description: Exclusive.}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/merge:
    post:
      operationId: mergeCustomers
      tags: [customers]
      summary: Make two customers one
      description: 'An addition to the Voucherify API. The customer of the path stays; ids and names of the other lead there from then on, and limits count both as one. It cannot be undone.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerMerge'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
  /v1/publications:
    get:
      operationId: listPublications
      tags: [publications]
      summary: List publications
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/CustomerFilter'
        - $ref: '#/components/parameters/VoucherFilter'
        - $ref: '#/components/parameters/ResultFilter'
        - {name: source_id, in: query, schema: {type: string}, description: 'What the caller called the publication.'}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
        - {name: voucher_type, in: query, schema: {type: string, enum: [discount, gift, loyalty, lucky_draw]}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublicationList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createPublication
      x-voucherify-omits: [metadata]
      tags: [publications]
      summary: Give a customer a code, or several of a campaign
      description: 'A code of a campaign becomes the customer''s, and is nobody else''s. The same source_id is answered with the same publication.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: join_once, in: query, schema: {type: boolean}, description: 'A customer who has a code of the campaign gets that code again.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
        default: {$ref: '#/components/responses/Error'}
  /v1/publications/create:
    get:
      operationId: createPublicationByGet
      tags: [publications]
      summary: The same by GET
      description: 'It changes something, so a program that follows links must not reach it. Values of metadata are texts.'
      parameters:
        - {name: customer, in: query, style: deepObject, explode: true, schema: {$ref: '#/components/schemas/CustomerRequest'}}
        - {name: campaign, in: query, style: deepObject, explode: true, schema: {type: object, properties: {name: {type: string}, count: {type: integer}}}}
        - {name: voucher, in: query, schema: {type: string}, description: A code.}
        - {name: channel, in: query, schema: {type: string}}
        - {name: metadata, in: query, style: deepObject, explode: true, schema: {type: object}}
        - {name: source_id, in: query, schema: {type: string}, description: 'What the caller called the publication.'}
        - {name: join_once, in: query, schema: {type: boolean}, description: 'A customer who has a code of the campaign gets that code again.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/earlier-orders:
    put:
      operationId: setEarlierOrders
      tags: [orders]
      summary: Say what a customer ordered before the shop moved here
      description: 'An addition to the Voucherify API. It counts in summary.orders and for rules about earlier orders, and is in no list of orders. Said again, it replaces what was said before.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EarlierOrders'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties:
    get:
      operationId: listLoyaltyPrograms
      tags: [loyalty]
      summary: List loyalty programs
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createLoyaltyProgram
      tags: [loyalty]
      summary: Create a loyalty program
      description: 'A campaign of the type LOYALTY_PROGRAM. /v1/campaigns has it, too.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}:
    get:
      operationId: getLoyaltyProgram
      tags: [loyalty]
      summary: Read a loyalty program by id or name
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateLoyaltyProgram
      tags: [loyalty]
      summary: Change a loyalty program; null clears a field
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteLoyaltyProgram
      tags: [loyalty]
      summary: Delete a loyalty program and its cards
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Force'
      responses:
        '202':
          description: A job was made; nothing of the program can be redeemed any more.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/transactions:
    get:
      operationId: listCampaignTransactions
      tags: [campaigns]
      summary: The ledgers of all cards of a campaign as one
      description: 'What cards began with that were imported together stands in the ledger of each. Vouchers that are no cards have none.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/transactions:
    get:
      operationId: listProgramTransactions
      tags: [loyalty]
      summary: The ledgers of all cards of a program as one
      description: 'What cards began with that were imported together stands in the ledger of each.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/transactions/export:
    post:
      operationId: exportProgramTransactions
      tags: [loyalty]
      summary: Export the ledgers of the cards of a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members:
    get:
      operationId: listMembers
      tags: [loyalty]
      summary: List the cards of a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/CustomerFilter'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
        - {name: code, in: query, schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: addMember
      tags: [loyalty]
      summary: Give a customer a card of a program
      description: 'The card that voucher names, or one that nobody has. The same source_id is answered with the same card.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/qualifications:
    post:
      operationId: estimatePoints
      tags: [loyalty]
      summary: Ask how many points an order would earn
      description: 'If it were paid now, and its customer had a card. Nothing is written.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PointsEstimateRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsEstimate'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers:
    get:
      operationId: listLoyaltyTiers
      tags: [loyalty]
      summary: List the tiers of a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoyaltyTierList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createLoyaltyTiers
      tags: [loyalty]
      summary: Add tiers to a program
      description: 'Members are in them at once. The points of two tiers do not overlap.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/LoyaltyTierCreate'}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/LoyaltyTier'}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers/{loyaltyTierId}:
    get:
      operationId: getLoyaltyTier
      tags: [loyalty]
      summary: Read a tier of a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: loyaltyTierId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoyaltyTier'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteLoyaltyTier
      tags: [loyalty]
      summary: Take a tier out of its program
      description: 'An addition to the Voucherify API. What its members have earned stays.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: loyaltyTierId, in: path, required: true, schema: {type: string}}
      responses:
        '204':
          description: Done.
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers/{loyaltyTierId}/earning-rules:
    get:
      operationId: listTierEarningRules
      tags: [loyalty]
      summary: List the earning rules as they are in a tier
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: loyaltyTierId, in: path, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRuleList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers/{loyaltyTierId}/rewards:
    get:
      operationId: listTierRewards
      tags: [loyalty]
      summary: List the rewards with their prices in a tier
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: loyaltyTierId, in: path, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberRewardList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/tiers:
    get:
      operationId: listMemberTiers
      tags: [loyalty]
      summary: The tier that a member is in
      parameters:
        - $ref: '#/components/parameters/MemberId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoyaltyTierList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules:
    get:
      operationId: listEarningRules
      tags: [loyalty]
      summary: List the earning rules of a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRuleList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createEarningRules
      tags: [loyalty]
      summary: Let orders of the members of a program earn points
      description: 'Orders that are paid from then on earn by them.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/EarningRuleCreate'}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/EarningRule'}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules/{earningRuleId}:
    get:
      operationId: getEarningRule
      tags: [loyalty]
      summary: Read an earning rule
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateEarningRule
      tags: [loyalty]
      summary: Change an earning rule; null clears a field
      description: 'What orders have earned stays.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EarningRuleUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteEarningRule
      tags: [loyalty]
      summary: Delete an earning rule
      description: 'What orders have earned by it stays, and goes back with them.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules/{earningRuleId}/enable:
    post:
      operationId: enableEarningRule
      tags: [loyalty]
      summary: Switch an earning rule on
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules/{earningRuleId}/disable:
    post:
      operationId: disableEarningRule
      tags: [loyalty]
      summary: Switch an earning rule off
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards:
    get:
      operationId: listRewards
      tags: [loyalty]
      summary: List rewards
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createReward
      tags: [loyalty]
      summary: Create a reward
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards/{rewardId}:
    get:
      operationId: getReward
      tags: [loyalty]
      summary: Read a reward
      parameters:
        - $ref: '#/components/parameters/RewardId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateReward
      tags: [loyalty]
      summary: Change the fields of a reward that the request has
      parameters:
        - $ref: '#/components/parameters/RewardId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteReward
      tags: [loyalty]
      summary: Delete a reward
      description: 'What members got stays theirs.'
      parameters:
        - $ref: '#/components/parameters/RewardId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards/{rewardId}/assignments:
    get:
      operationId: listRewardAssignments
      tags: [loyalty]
      summary: List what a reward costs in each program
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: assignReward
      tags: [loyalty]
      summary: Say what a reward costs in a program
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardAssign'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards/{rewardId}/assignments/{assignmentId}:
    get:
      operationId: getRewardAssignment
      tags: [loyalty]
      summary: Read what a reward costs in a program
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateRewardAssignment
      tags: [loyalty]
      summary: Change what a reward costs in a program
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/AssignmentId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardAssign'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteRewardAssignment
      tags: [loyalty]
      summary: Take a reward out of a program
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/rewards:
    get:
      operationId: listProgramRewards
      tags: [loyalty]
      summary: List what the rewards of a program cost
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: assignProgramRewards
      tags: [loyalty]
      summary: Say what rewards cost in a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/RewardAssign'}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/RewardAssignment'}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/rewards/{assignmentId}:
    get:
      operationId: getRewardAssignmentOfProgram
      tags: [loyalty]
      summary: Read what a reward costs in a program, under the program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateRewardAssignmentOfProgram
      tags: [loyalty]
      summary: Change what a reward costs in a program, under the program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardAssign'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteRewardAssignmentOfProgram
      tags: [loyalty]
      summary: Take a reward out of a program, under the program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/reward-assignments:
    get:
      operationId: listProgramAssignments
      tags: [loyalty]
      summary: The same as the rewards of a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/reward-assignments/{assignmentId}:
    get:
      operationId: getProgramAssignment
      tags: [loyalty]
      summary: Read what a reward costs in a program, under its other path
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/reward-assignments/{assignmentId}/reward:
    get:
      operationId: getAssignedReward
      tags: [loyalty]
      summary: Read the reward of an assignment
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/rewards:
    get:
      operationId: listMemberRewards
      tags: [loyalty]
      summary: List what a member can have for points
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - {name: affordable_only, in: query, schema: {type: boolean}, description: 'Leaves out what costs more than the card has.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberRewardList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/redemption:
    post:
      operationId: redeemReward
      tags: [loyalty]
      summary: Spend points of a member for a reward
      description: 'What the reward costs, the program says. The code that it gives is in the answer.'
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dry, in: query, schema: {type: boolean}, description: 'An addition to the Voucherify API. Nothing happens.'}
        - {name: now, in: query, schema: {type: string, format: date-time}, description: 'An addition to the Voucherify API. With dry, the instant to try.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {reward: {$ref: '#/components/schemas/RewardUse'}, order: {$ref: '#/components/schemas/Order'}, metadata: {type: object}, tracking_id: {type: string}, customer: {$ref: '#/components/schemas/CustomerRequest'}}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redemption'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/redemption:
    post:
      operationId: redeemRewardOfProgram
      tags: [loyalty]
      summary: Spend points of a member for a reward, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dry, in: query, schema: {type: boolean}, description: 'An addition to the Voucherify API. Nothing happens.'}
        - {name: now, in: query, schema: {type: string, format: date-time}, description: 'An addition to the Voucherify API. With dry, the instant to try.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {reward: {$ref: '#/components/schemas/RewardUse'}, order: {$ref: '#/components/schemas/Order'}, metadata: {type: object}, tracking_id: {type: string}, customer: {$ref: '#/components/schemas/CustomerRequest'}}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redemption'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}:
    get:
      operationId: getMember
      tags: [loyalty]
      summary: Read a loyalty card by its code or id
      parameters:
        - $ref: '#/components/parameters/MemberId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/balance:
    post:
      operationId: changePoints
      tags: [loyalty]
      summary: Add points to a loyalty card or take some off
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PointsChange'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/transactions:
    get:
      operationId: listMemberTransactions
      tags: [loyalty]
      summary: The ledger of a loyalty card
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/transactions/export:
    post:
      operationId: exportMemberTransactions
      tags: [loyalty]
      summary: Export the ledger of a loyalty card
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/activity:
    get:
      operationId: listMemberActivity
      tags: [loyalty]
      summary: What happened to a loyalty card
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/activities:
    get:
      operationId: listMemberActivities
      tags: [loyalty]
      summary: The same under its older path
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}:
    get:
      operationId: getMemberOfProgram
      tags: [loyalty]
      summary: Read a loyalty card by its code or id, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/balance:
    post:
      operationId: changePointsOfProgram
      tags: [loyalty]
      summary: Add points to a loyalty card or take some off, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PointsChange'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/transactions:
    get:
      operationId: listMemberTransactionsOfProgram
      tags: [loyalty]
      summary: The ledger of a loyalty card, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/points-expiration:
    get:
      operationId: listPointsExpiration
      tags: [loyalty]
      summary: When the points of a loyalty card end
      description: 'What ends first comes first. What has ended is not in the list.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsBucketList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/pending-points:
    get:
      operationId: listPendingPointsOfProgram
      tags: [loyalty]
      summary: Points that are to come to the members of a program
      description: 'What comes first comes first. What has come is not in the list.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PendingPointsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/pending-points:
    get:
      operationId: listPendingPointsOfMemberOfProgram
      tags: [loyalty]
      summary: Points that are to come to a loyalty card, under its program
      description: 'What comes first comes first. What has come is not in the list.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PendingPointsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points:
    get:
      operationId: listPendingPoints
      tags: [loyalty]
      summary: Points that are to come to a loyalty card
      description: 'What comes first comes first. What has come is not in the list.'
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PendingPointsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/activate:
    post:
      operationId: activatePendingPoints
      tags: [loyalty]
      summary: Have pending points come now
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/PendingPointsId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/cancel:
    post:
      operationId: cancelPendingPoints
      tags: [loyalty]
      summary: Cancel pending points
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/PendingPointsId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/balance:
    post:
      operationId: changePendingPoints
      tags: [loyalty]
      summary: Add to pending points, or take some
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/PendingPointsId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PendingChange'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/points-expiration/export:
    post:
      operationId: exportPointsExpiration
      tags: [loyalty]
      summary: Export when the points of a program end, or have ended
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/transactions/export:
    post:
      operationId: exportMemberTransactionsOfProgram
      tags: [loyalty]
      summary: Export the ledger of a loyalty card, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/activity:
    get:
      operationId: listMemberActivityOfProgram
      tags: [loyalty]
      summary: What happened to a loyalty card, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/activities:
    get:
      operationId: listMemberActivitiesOfProgram
      tags: [loyalty]
      summary: The same under its older path, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders:
    get:
      operationId: listOrders
      tags: [orders]
      summary: List orders
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/CustomerFilter'
        - {name: status, in: query, schema: {type: string, enum: [CREATED, PAID, CANCELED, FULFILLED]}}
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createOrder
      x-voucherify-omits: [metadata, total_discount_amount, total_applied_discount_amount]
      tags: [orders]
      summary: Create an order, or update the one with the id or source_id
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderCalculated'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/changes:
    get:
      operationId: listOrderChanges
      tags: [orders]
      summary: When a redeemed order was changed or goods of it came back, and what was due for that
      description: 'An addition to the Voucherify API. From the first change to the newest.'
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderChangedList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: changeOrder
      tags: [orders]
      summary: Change an order that codes were redeemed on
      description: 'An addition to the Voucherify API. Other items, another amount or other codes, at one moment: nobody else can take what the order has in between. Says what the customer has to pay or gets back.'
      parameters:
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/OrderId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderChange'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedeemResponse'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/gift-cards:
    get:
      operationId: listSoldCards
      tags: [orders]
      summary: List the gift cards that an order has sold
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SoldCardList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/gift-cards/{cardNumber}/send:
    post:
      operationId: sendCard
      tags: [orders]
      summary: Deliver a gift card of an order now, or once more
      description: 'An addition to the Voucherify API. It goes to the address that its line has by now. The answer has neither the code nor the page.'
      parameters:
        - $ref: '#/components/parameters/OrderId'
        - {name: cardNumber, in: path, required: true, schema: {type: integer, minimum: 1}}
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SoldCard'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}:
    get:
      operationId: getOrder
      x-voucherify-omits: [metadata, total_discount_amount, total_applied_discount_amount]
      tags: [orders]
      summary: Read an order by id or source_id
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderCalculated'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateOrder
      x-voucherify-omits: [metadata, total_discount_amount, total_applied_discount_amount]
      tags: [orders]
      summary: Change the fields of an order that the request has, and of metadata the keys
      parameters:
        - $ref: '#/components/parameters/OrderId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderCalculated'}
        default: {$ref: '#/components/responses/Error'}
  /v1/sold-beyond-limit:
    get:
      operationId: listBeyondLimit
      tags: [redemptions]
      summary: List what shops have given and what could not be redeemed
      parameters:
        - {name: status, in: query, schema: {type: string, enum: [OPEN, DONE]}}
        - {name: order_id, in: query, schema: {type: string}, description: 'The source id of an order.'}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BeyondLimitList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/sold-beyond-limit/{entryId}:
    put:
      operationId: updateBeyondLimit
      tags: [redemptions]
      summary: Say whether somebody has dealt with it
      parameters:
        - {name: entryId, in: path, required: true, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BeyondLimitUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BeyondLimit'}
        default: {$ref: '#/components/responses/Error'}
  /v1/import-answers:
    get:
      operationId: listImportAnswers
      tags: [vouchers]
      summary: List the answers about lists that the project remembers
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartDate'
        - $ref: '#/components/parameters/EndDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportAnswerList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/import-answers/{answerId}:
    delete:
      operationId: deleteImportAnswer
      tags: [vouchers]
      summary: Forget an answer
      description: 'The next list with that column is asked again. Codes that were imported stay as they are.'
      parameters:
        - {name: answerId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: Forgotten.}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions:
    get:
      operationId: listAsyncActions
      tags: [jobs]
      summary: List jobs
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AsyncActionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}:
    get:
      operationId: getAsyncAction
      tags: [jobs]
      summary: Read a job
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AsyncAction'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/undo:
    post:
      operationId: undoAsyncAction
      tags: [jobs]
      summary: Delete the codes that a job made
      description: 'An addition to the Voucherify API. For imports and generations of codes that are over. Codes that somebody redeemed, holds or has reserved, or whose money was changed, stay: the new job lists them as failed. The others are refused from the answer on, with voucher_disabled until they are deleted. The idempotency key of the import is given up.'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '202':
          description: A job was made.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/cancel:
    post:
      operationId: cancelAsyncAction
      tags: [jobs]
      summary: End a job before it has done all
      description: 'An addition to the Voucherify API. What the job has done stays done. What it has not is in its list of rejects, with the reason job_cancelled. The job is FAILED a moment later. One that is over stays as it is.'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: The job as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AsyncAction'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/rejects.csv:
    get:
      operationId: exportRejects
      tags: [jobs]
      summary: All rows that a job did not carry out, as a stream
      description: 'An addition to the Voucherify API. The columns are row, code, reason (an error key) and details. Row 0 says why the whole job failed.'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Done.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/pins.csv:
    get:
      operationId: exportPINs
      tags: [jobs]
      summary: The PINs that a job has drawn, as a stream
      description: 'An addition to the Voucherify API. The columns are Code and PIN. It is there for a day after the end of a job that has generated codes with draw_pin.'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Done.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/members/{memberId}/holders:
    get:
      operationId: listReferralHolders
      tags: [referrals]
      summary: Who has a referral code, and whom it has brought
      parameters:
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHolderList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: addReferees
      tags: [referrals]
      summary: Say that a referral code has brought customers
      description: 'Who is not known yet becomes a customer. Nobody gets a reward for it.'
      parameters:
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReferralHoldersAdd'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHoldersAdded'}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/members/{memberId}/holders/{holderId}:
    delete:
      operationId: removeReferee
      tags: [referrals]
      summary: Take back that a referral code has brought a customer
      description: 'Of those who were added. Who has redeemed the code stays.'
      parameters:
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/HolderId'
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/{campaignId}/members/{memberId}/holders:
    get:
      operationId: listReferralHoldersOfProgram
      tags: [referrals]
      summary: Who has a referral code, and whom it has brought, under its program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/StartingAfterId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHolderList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: addRefereesOfProgram
      tags: [referrals]
      summary: Say that a referral code has brought customers, under its program
      description: 'Who is not known yet becomes a customer. Nobody gets a reward for it.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReferralHoldersAdd'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHoldersAdded'}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/{campaignId}/members/{memberId}/holders/{holderId}:
    delete:
      operationId: removeRefereeOfProgram
      tags: [referrals]
      summary: Take back that a referral code has brought a customer, under its program
      description: 'Of those who were added. Who has redeemed the code stays.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/HolderId'
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /v1/events:
    post:
      operationId: trackEvent
      tags: [events]
      summary: Keep something that a customer did, a custom event
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomEvent'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomEventAnswer'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listEvents
      tags: [events]
      summary: List events by cursor
      description: 'An addition to the Voucherify API. Oldest first.'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/CreatedAfter'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/events/test:
    post:
      operationId: sendTestEvent
      tags: [events]
      summary: Try whether events arrive
      description: 'An addition to the Voucherify API. Sends an example with `test` at once, to all webhooks and queues that want its type, or to one. Nothing else changes.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TestEventSend'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TestEventSent'}
        default: {$ref: '#/components/responses/Error'}
  /v1/events/stream:
    get:
      operationId: streamEvents
      tags: [events]
      summary: Events as they happen
      description: 'An addition to the Voucherify API. Server-sent events: id is the cursor, event the type, data an Event. Resumes after Last-Event-ID, else after cursor, else begins as from says. A stream that begins now first sends an id without data, so that a client cut off before the first event misses none. At least once; order is promised per code.'
      parameters:
        - $ref: '#/components/parameters/Cursor'
        - {name: from, in: query, schema: {type: string, enum: [now, beginning], default: now}, description: 'Where a stream without a cursor begins.'}
        - {name: test, in: query, schema: {type: boolean}, description: 'Send test events, too, if this node is asked for them.'}
        - $ref: '#/components/parameters/LastEventId'
      responses:
        '200':
          description: Done.
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/refusals:
    get:
      operationId: listRefusals
      tags: [events]
      summary: Redemptions that were refused lately
      description: 'An addition to the Voucherify API. Newest first, from the memory of the nodes that refused them: kept since their last start, and only so many.'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/CustomerFilter'
        - $ref: '#/components/parameters/ErrorKeyFilter'
        - {name: code, in: query, schema: {type: string}, description: 'The code, or its last four characters.'}
        - {name: order_source_id, in: query, schema: {type: string}}
        - {name: request_id, in: query, schema: {type: string}}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefusalList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/refusals/counts:
    get:
      operationId: countRefusals
      tags: [events]
      summary: Refusals by time, campaign and key
      description: 'An addition to the Voucherify API. The counters of all nodes, kept for 35 days; ordered by time.'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/ErrorKeyFilter'
        - {name: operation, in: query, schema: {type: string, enum: [redemption, validation]}}
        - {name: by, in: query, schema: {type: string, enum: [cause]}, description: 'Gives each cause of a key its row.'}
        - {name: step, in: query, schema: {type: string, enum: [minute, hour, day]}, description: 'How much time a row sums up; without it, the whole range.'}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefusalCounts'}
        default: {$ref: '#/components/responses/Error'}
  /v1/oauth/token:
    post:
      operationId: createToken
      tags: [access]
      summary: A bearer token for a server key
      description: 'The server key goes in X-App-Id and X-App-Token, by Basic, or as client_id and client_secret in the body. The token lasts 900 s, and may do what the key may, whatever scope says.'
      security: [{basic: []}, {}]
      requestBody:
        required: false
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {grant_type: {type: string, const: client_credentials}, client_id: {type: string}, client_secret: {type: string}, scope: {type: string}}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OAuthToken'}
        default: {$ref: '#/components/responses/Error'}
  /v1/oauth/introspect:
    post:
      operationId: introspectToken
      tags: [access]
      summary: Ask whether a bearer token still opens
      description: 'A token of another key is not active.'
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {access_token: {type: string}, token: {type: string, description: 'The same.'}}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OAuthTokenState'}
        default: {$ref: '#/components/responses/Error'}
  /v1/oauth/token/revoke:
    post:
      operationId: revokeToken
      tags: [access]
      summary: End a bearer token of this key
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {access_token: {type: string}, token: {type: string, description: 'The same.'}}}
      responses:
        '204':
          description: Done.
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/validation:
    post:
      operationId: validateTier
      tags: [promotions]
      summary: Ask whether one tier applies to an order
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionValidationRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TierValidation'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/validation:
    post:
      operationId: validatePromotions
      tags: [promotions]
      summary: Ask which promotions apply to an order
      description: 'The tiers that apply now without a code, the best first, each to the order as it came. Limits, budgets, dates and rules are those of a redemption.'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionValidationRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionValidation'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers:
    get:
      operationId: listPromotionTiers
      tags: [promotions]
      summary: List the tiers of all promotions
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/IsAvailable'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTierList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}:
    get:
      operationId: getPromotionTier
      tags: [promotions]
      summary: Read a promotion tier
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePromotionTier
      tags: [promotions]
      summary: Change a promotion tier
      description: 'Every redemption that begins after the answer follows the change.'
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionTierUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deletePromotionTier
      tags: [promotions]
      summary: Delete a promotion tier
      description: 'Its redemptions stay, and can be rolled back.'
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/enable:
    post:
      operationId: enablePromotionTier
      tags: [promotions]
      summary: Switch a promotion tier on
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/disable:
    post:
      operationId: disablePromotionTier
      tags: [promotions]
      summary: Switch a promotion tier off
      description: 'No redemption of it that begins after the answer passes.'
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/redemption:
    post:
      operationId: redeemPromotionTier
      tags: [redemptions]
      summary: Redeem one promotion tier (older form)
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/Now'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OlderRedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/RedemptionMinimal'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/{campaignId}/tiers:
    get:
      operationId: listCampaignTiers
      tags: [promotions]
      summary: List the tiers of a campaign
      description: 'All of them, in their hierarchy.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTierList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createPromotionTier
      tags: [promotions]
      summary: Add a tier to a campaign
      description: 'The campaign has the type PROMOTION.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionTierCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/stacks:
    get:
      operationId: listPromotionStacks
      tags: [promotions]
      summary: List the stacks of all promotions
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStackList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/{campaignId}/stacks:
    get:
      operationId: listCampaignStacks
      tags: [promotions]
      summary: List the stacks of a campaign
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStackList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createPromotionStack
      tags: [promotions]
      summary: Put tiers of a campaign together
      description: 'They are redeemed by one id, in the order in which the stack has them.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionStackCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStack'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/{campaignId}/stacks/{stackId}:
    get:
      operationId: getPromotionStack
      tags: [promotions]
      summary: Read a promotion stack
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/StackId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStack'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePromotionStack
      tags: [promotions]
      summary: Change a promotion stack
      description: 'Every redemption that begins after the answer follows the change.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/StackId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionStackUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStack'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deletePromotionStack
      tags: [promotions]
      summary: Delete a promotion stack
      description: 'Its tiers stay.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/StackId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/qualifications:
    post:
      operationId: qualify
      tags: [validations]
      summary: Ask what a customer may use on an order
      description: 'The best deal first, each offer alone on the order as it came. Limits, budgets, dates and rules are those of a redemption.'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Qualification'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/qualification:
    post:
      operationId: qualifyVouchers
      tags: [validations]
      summary: Ask which of their vouchers a customer may use (older form)
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualifiedList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/qualification:
    post:
      operationId: qualifyCampaigns
      tags: [validations]
      summary: Ask of which campaigns a code would do (older form)
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualifiedList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/project:
    get:
      operationId: getProject
      tags: [access]
      summary: Read the project that the key belongs to
      description: 'An addition to the Voucherify API.'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Project'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateProject
      tags: [access]
      summary: Change settings of the project
      description: 'An addition to the Voucherify API. Absent fields stay as they are.'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProjectUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Project'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules:
    get:
      operationId: listValidationRules
      tags: [validation rules]
      summary: List validation rules
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - {name: start_date, in: query, schema: {type: string}, description: 'Only rules that were created then or later: an instant or a date.'}
        - {name: end_date, in: query, schema: {type: string}, description: 'Only rules that were created before: an instant or a date.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRuleList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createValidationRule
      x-voucherify-omits: [applicable_to, assignments_count, excluded]
      tags: [validation rules]
      summary: Create a validation rule
      description: 'Campaigns follow it once they name it at their creation, or once it is assigned to them.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRule'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}:
    get:
      operationId: getValidationRule
      tags: [validation rules]
      summary: Read a validation rule
      parameters:
        - $ref: '#/components/parameters/RuleId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRule'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateValidationRule
      tags: [validation rules]
      summary: Change a validation rule
      description: 'Every redemption that begins after the answer follows the new rule.'
      parameters:
        - $ref: '#/components/parameters/RuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRule'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteValidationRule
      tags: [validation rules]
      summary: Delete a validation rule that is not assigned
      parameters:
        - $ref: '#/components/parameters/RuleId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules-assignments:
    get:
      operationId: listRuleAssignments
      tags: [validation rules]
      summary: List what follows validation rules
      parameters:
        - name: related_object_id
          in: query
          description: The id of a campaign, a voucher or a promotion tier.
          schema: {type: string}
        - name: rule
          in: query
          description: The id of a validation rule.
          schema: {type: string}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/test:
    post:
      operationId: testValidationRule
      tags: [validation rules]
      summary: Try a validation rule, or a draft of it, on orders
      description: 'An addition to the Voucherify API. It changes nothing. What a rule counts is taken for unused.'
      parameters:
        - $ref: '#/components/parameters/RuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleTest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRuleTested'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/validation:
    post:
      operationId: validateWithRule
      tags: [validation rules]
      summary: Try a validation rule on one order (older form)
      description: 'It changes nothing. What a rule counts is taken for unused.'
      parameters:
        - $ref: '#/components/parameters/RuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleSample'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleValidation'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/assignments:
    get:
      operationId: listValidationRuleAssignments
      tags: [validation rules]
      summary: List what follows a validation rule
      parameters:
        - $ref: '#/components/parameters/RuleId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: assignValidationRule
      tags: [validation rules]
      summary: Make a campaign, a voucher or a promotion tier follow a validation rule
      description: 'A campaign follows up to 5 of them, each once. A voucher and a tier have one of their own beside them.'
      parameters:
        - $ref: '#/components/parameters/RuleId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleAssign'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleAssignment'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/assignments/{assignmentId}:
    delete:
      operationId: unassignValidationRule
      tags: [validation rules]
      summary: End an assignment
      parameters:
        - $ref: '#/components/parameters/RuleId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '204': {description: What followed the rule redeems without it.}
        default: {$ref: '#/components/responses/Error'}
  /v1/products:
    get:
      operationId: listProducts
      tags: [products]
      summary: List products
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putProduct
      tags: [products]
      summary: Create or change a product
      description: 'A product with the id or the source_id of the request is changed, otherwise one is created.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Product'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/{productId}:
    get:
      operationId: getProduct
      tags: [products]
      summary: Read a product
      parameters:
        - $ref: '#/components/parameters/ProductId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Product'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateProduct
      tags: [products]
      summary: Change a product
      parameters:
        - $ref: '#/components/parameters/ProductId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Product'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteProduct
      tags: [products]
      summary: Delete a product with its SKUs
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - {name: force, in: query, description: 'It changes nothing: what is deleted is gone.', schema: {type: boolean}}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/{productId}/skus:
    get:
      operationId: listSKUs
      tags: [products]
      summary: List the SKUs of a product
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKUList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putSKU
      tags: [products]
      summary: Create or change a SKU of a product
      description: 'A SKU with the id or the source_id of the request is changed, otherwise one is created. A source_id belongs to one SKU of the project.'
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SKUPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKU'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/{productId}/skus/{skuId}:
    put:
      operationId: updateSKU
      tags: [products]
      summary: Change a SKU
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/SkuId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SKUPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKU'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSKU
      tags: [products]
      summary: Delete a SKU
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/SkuId'
        - {name: force, in: query, description: 'It changes nothing: what is deleted is gone.', schema: {type: boolean}}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/skus/{skuId}:
    get:
      operationId: getSKU
      tags: [products]
      summary: Read a SKU
      parameters:
        - $ref: '#/components/parameters/SkuId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKU'}
        default: {$ref: '#/components/responses/Error'}
  /v1/product-collections:
    get:
      operationId: listProductCollections
      tags: [products]
      summary: List product collections
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollectionList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createProductCollection
      tags: [products]
      summary: Create a product collection
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductCollectionCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollection'}
        default: {$ref: '#/components/responses/Error'}
  /v1/product-collections/{productCollectionId}:
    put:
      operationId: updateProductCollection
      tags: [products]
      summary: Change the name or the filter of a collection
      parameters:
        - $ref: '#/components/parameters/ProductCollectionId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductCollectionUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollection'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: getProductCollection
      tags: [products]
      summary: Read a product collection
      parameters:
        - $ref: '#/components/parameters/ProductCollectionId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollection'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteProductCollection
      tags: [products]
      summary: Delete a product collection
      description: 'Its products stay. A discount on the collection applies to nothing from then on.'
      parameters:
        - $ref: '#/components/parameters/ProductCollectionId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/product-collections/{productCollectionId}/products:
    get:
      operationId: listCollectionProducts
      tags: [products]
      summary: List the products and SKUs of a collection
      parameters:
        - $ref: '#/components/parameters/ProductCollectionId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CollectionProductList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/segments:
    get:
      operationId: listSegments
      tags: [customers]
      summary: List segments of customers
      description: 'An addition to the Voucherify API.'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SegmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createSegment
      tags: [customers]
      summary: Create a segment of customers
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SegmentCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Segment'}
        default: {$ref: '#/components/responses/Error'}
  /v1/segments/{segmentId}:
    get:
      operationId: getSegment
      tags: [customers]
      summary: Read a segment
      parameters:
        - $ref: '#/components/parameters/SegmentId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Segment'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSegment
      tags: [customers]
      summary: Delete a segment
      parameters:
        - $ref: '#/components/parameters/SegmentId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/segments:
    get:
      operationId: listCustomerSegments
      tags: [customers]
      summary: List the segments that a customer is in
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomerSegmentList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/categories:
    get:
      operationId: listCategories
      tags: [campaigns]
      summary: List categories
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
        - $ref: '#/components/parameters/EndDate'
        - $ref: '#/components/parameters/StartDate'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CategoryList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putCategory
      tags: [campaigns]
      summary: Create or change a category
      description: 'A category of that name is changed, otherwise one is created.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CategoryPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Category'}
        default: {$ref: '#/components/responses/Error'}
  /v1/categories/{categoryId}:
    get:
      operationId: getCategory
      tags: [campaigns]
      summary: Read a category
      parameters:
        - $ref: '#/components/parameters/CategoryId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Category'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateCategory
      tags: [campaigns]
      summary: Change a category
      parameters:
        - $ref: '#/components/parameters/CategoryId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CategoryPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Category'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteCategory
      tags: [campaigns]
      summary: Delete a category
      description: 'Codes and campaigns keep its name.'
      parameters:
        - $ref: '#/components/parameters/CategoryId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/metadata-schemas:
    get:
      operationId: listMetadataSchemas
      tags: [metadata schemas]
      summary: List schemas of metadata
      parameters:
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchemaList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/metadata-schemas/{resource}:
    get:
      operationId: getMetadataSchema
      tags: [metadata schemas]
      summary: Read the schema of some objects
      parameters:
        - {name: resource, in: path, required: true, description: 'What it is about, such as voucher; or its id.', schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects:
    get:
      operationId: listProjects
      tags: [management]
      summary: List projects
      description: 'Those in which the caller may work: a management key, people who have signed in and ADMIN keys of the project default work in all of them.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProjectList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createProject
      tags: [management]
      summary: Create a project
      description: 'server_side_key, the first ADMIN key of the project, is in this answer and never again.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ManagedProjectPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProject'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}:
    get:
      operationId: getManagedProject
      tags: [management]
      summary: Read a project
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProject'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateManagedProject
      tags: [management]
      summary: Change a project
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ManagedProjectPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProject'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/users/invite:
    post:
      operationId: inviteUser
      tags: [management]
      summary: Invite somebody to the team
      description: 'She gets a link by mail, and works in all projects with one role.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ManagedUserInvite'}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sinks:
    get:
      operationId: listSinks
      tags: [management]
      summary: List the queues that events go to
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SinkList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createSink
      tags: [management]
      summary: Send events to a queue
      description: 'It begins with what happens from now on.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SinkPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sinks/{sinkId}:
    get:
      operationId: getSink
      tags: [management]
      summary: Read a sink
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The id of a sink.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateSink
      tags: [management]
      summary: Change a sink
      description: 'Only the fields of the request change. One that is switched on again goes on where it was.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The id of a sink.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SinkPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSink
      tags: [management]
      summary: Delete a sink
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The id of a sink.'}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sinks/{sinkId}/replay:
    post:
      operationId: replaySink
      tags: [management]
      summary: Send events once more
      description: 'Those of a time, oldest first. Then the sink goes on.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The id of a sink.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SinkReplay'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources:
    get:
      operationId: listSources
      tags: [management]
      summary: List the queues that commands come from
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SourceList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createSource
      tags: [management]
      summary: Take commands from a queue
      description: 'It begins with the first message that is there.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SourcePut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Source'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}:
    get:
      operationId: getSource
      tags: [management]
      summary: Read a source
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The id of a source.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Source'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateSource
      tags: [management]
      summary: Change a source
      description: 'Only the fields of the request change. One that is switched on again goes on where it was.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The id of a source.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SourcePut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Source'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSource
      tags: [management]
      summary: Delete a source
      description: 'Its dead letters go with it. What it has taken stays known.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The id of a source.'}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters:
    get:
      operationId: listDeadLetters
      tags: [management]
      summary: List messages that are no commands
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The id of a source.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeadLetterList'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters/{deadLetterId}:
    delete:
      operationId: dropDeadLetter
      tags: [management]
      summary: Drop a dead letter
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The id of a source.'}
        - {name: deadLetterId, in: path, required: true, schema: {type: string}, description: 'The id of a dead letter.'}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters/{deadLetterId}/retry:
    post:
      operationId: retryDeadLetter
      tags: [management]
      summary: Try a dead letter again
      description: 'The dead letter is over when its command has an answer. If that is a refusal, it is the error.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The id of a source.'}
        - {name: deadLetterId, in: path, required: true, schema: {type: string}, description: 'The id of a dead letter.'}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks:
    get:
      operationId: listWebhooks
      tags: [management]
      summary: List webhooks
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createWebhook
      tags: [management]
      summary: Create a webhook
      description: 'It begins with what happens from now on. The answer has the secret, which no other one has.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks/{webhookId}:
    get:
      operationId: getWebhook
      tags: [management]
      summary: Read a webhook
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The id of a webhook.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateWebhook
      tags: [management]
      summary: Change a webhook
      description: 'Only the fields of the request change.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The id of a webhook.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteWebhook
      tags: [management]
      summary: Delete a webhook
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The id of a webhook.'}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries:
    get:
      operationId: listWebhookDeliveries
      tags: [management]
      summary: List what was sent
      description: 'An addition to the Voucherify API. The last events, the newest first.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The id of a webhook.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookDeliveryList'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{eventId}:
    post:
      operationId: sendWebhookAgain
      tags: [management]
      summary: Send an event again
      description: 'An addition to the Voucherify API. For one of the last events. The answer says what came of it.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The id of a webhook.'}
        - {name: eventId, in: path, required: true, schema: {type: string}, description: 'The id of an event.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookDelivery'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/users:
    get:
      operationId: listUsers
      tags: [management]
      summary: List the team
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedUserList'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/users/{userId}:
    get:
      operationId: getUser
      tags: [management]
      summary: Read a member of the team
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/UserId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedUser'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateUser
      tags: [management]
      summary: Give a member another role
      description: 'The role holds in all projects.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/UserId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ManagedUserPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedUser'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/stacking-rules:
    get:
      operationId: listStackingRules
      tags: [management]
      summary: List the stacking rules
      description: 'A project has one set of them.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStackingList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createStackingRules
      tags: [management]
      summary: Change the stacking rules
      description: 'A project always has stacking rules: this changes what it names.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StackingRulesUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStacking'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/stacking-rules/{stackingRulesId}:
    get:
      operationId: getStackingRules
      tags: [management]
      summary: Read the stacking rules
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/StackingRulesId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStacking'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateStackingRules
      tags: [management]
      summary: Change the stacking rules
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/StackingRulesId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StackingRulesUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStacking'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteStackingRules
      tags: [management]
      summary: Go back to the default stacking rules
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/StackingRulesId'
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/metadata-schemas:
    get:
      operationId: manageMetadataSchemas
      tags: [metadata schemas]
      summary: List schemas of metadata
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedSchemaList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putMetadataSchema
      tags: [metadata schemas]
      summary: Create or change a schema of metadata
      description: 'Metadata that are written from then on must meet it. A schema about the same objects is changed.'
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataSchemaPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/metadata-schemas/{metadataSchemaId}:
    get:
      operationId: manageMetadataSchema
      tags: [metadata schemas]
      summary: Read a schema of metadata
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/MetadataSchemaId'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateMetadataSchema
      tags: [metadata schemas]
      summary: Change a schema of metadata
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/MetadataSchemaId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataSchemaPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteMetadataSchema
      tags: [metadata schemas]
      summary: Delete a schema of metadata
      description: 'Such objects may have any metadata from then on.'
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/MetadataSchemaId'
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/importCSV:
    post:
      operationId: importCustomersCSV
      tags: [customers]
      summary: Import customers from a CSV file
      description: 'customers.md has the columns. Other columns are metadata, but those of passwords, which are left out and named in notes.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: With dry=true. Nothing was changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/importCSV:
    post:
      operationId: importProductsCSV
      tags: [products]
      summary: Import products from a CSV file
      description: 'Prices are in major units. products.md has the columns. Other columns are metadata.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: With dry=true. Nothing was changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/skus/importCSV:
    post:
      operationId: importSKUsCSV
      tags: [products]
      summary: Import SKUs from a CSV file
      description: 'Prices are in major units. products.md has the columns. Other columns are metadata.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: With dry=true. Nothing was changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/bulk/async:
    post:
      operationId: updateCustomers
      tags: [customers]
      summary: Create or change many customers
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/CustomerRequest'}}
      responses:
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/bulk/async:
    post:
      operationId: updateProducts
      tags: [products]
      summary: Create or change many products
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/ProductPut'}}
      responses:
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/export:
    post:
      operationId: exportOrders
      tags: [exports]
      summary: Export orders
      description: 'As POST /v1/exports with exported_object order.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/import:
    post:
      operationId: importOrders
      tags: [orders]
      summary: Create or change many orders
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/OrderPut'}}
      responses:
        '200':
          description: With dry=true. Nothing was changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/history/importCSV:
    post:
      operationId: importHistoryCSV
      tags: [orders]
      summary: Import the orders or redemptions of another system
      description: 'An addition to the Voucherify API. They are written down as past; moving-in.md has the files. The job is an ORDERS.IMPORT, and each order is one of its rows. It needs the scopes redemptions and balances.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - {name: dates, in: query, schema: {type: string, enum: [dmy, mdy]}, description: 'Which number of a date is the month, if the file does not tell.'}
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: With dry=true. Nothing was changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/bulk/async:
    post:
      operationId: updateVouchers
      tags: [vouchers]
      summary: Change many vouchers
      description: 'Each names its code.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/VoucherUpdate'}}
      responses:
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/bulk/preview:
    post:
      operationId: previewMatching
      tags: [vouchers]
      summary: Say how many vouchers a change of all that match would touch
      description: 'An addition to the Voucherify API. Changes nothing.'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MatchingChange'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MatchingPreview'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/bulk/matching:
    post:
      operationId: changeMatching
      tags: [vouchers]
      summary: Change or delete all vouchers that match
      description: 'An addition to the Voucherify API. The job touches the vouchers that match now, and leaves those alone that somebody changes meanwhile.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MatchingChange'}
      responses:
        '202':
          description: A job was made.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/metadata/async:
    post:
      operationId: changeCustomersMetadata
      tags: [customers]
      summary: Give metadata to many customers
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataChange'}
      responses:
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/metadata/async:
    post:
      operationId: changeProductsMetadata
      tags: [products]
      summary: Give metadata to many products
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataChange'}
      responses:
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/metadata/async:
    post:
      operationId: changeVouchersMetadata
      tags: [vouchers]
      summary: Give metadata to many vouchers
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataChange'}
      responses:
        '202':
          description: A job was made; the file is on disk.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys:
    get:
      operationId: listKeys
      tags: [access]
      summary: List server keys
      description: 'An addition to the Voucherify API. Secrets are never shown again.'
      parameters:
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/APIKeyList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createKey
      tags: [access]
      summary: Create a server key
      description: 'An addition to the Voucherify API. app_token is in this answer and never again.'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/APIKeyCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/APIKey'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/{keyId}:
    delete:
      operationId: revokeKey
      tags: [access]
      summary: Revoke a server key
      description: 'An addition to the Voucherify API. Event streams and downloads that the key opened end with it. The last ADMIN key that does not expire stays (last_admin_key).'
      parameters:
        - $ref: '#/components/parameters/KeyId'
      responses:
        '204': {description: Revoked; it opens nothing from now on.}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/{keyId}/rotate:
    post:
      operationId: rotateKey
      tags: [access]
      summary: A second secret beside the first
      description: 'An addition to the Voucherify API. At most two secrets are valid at a time; what an older one opened ends with it.'
      parameters:
        - $ref: '#/components/parameters/KeyId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/APIKey'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/token:
    post:
      operationId: createCustomerToken
      tags: [public keys]
      summary: Prove to public keys who a customer is
      description: 'An addition to the Voucherify API. The shop''s server asks for the token once it knows who has logged in, and the page sends it as X-Customer-Token.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerTokenCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomerToken'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/nodes:
    get:
      operationId: listNodes
      tags: [people]
      summary: List the servers, and which of them may be stopped
      description: 'An addition to the Voucherify API. Each server is asked how it is; one that does not answer is not reached.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/audit:
    get:
      operationId: listAudit
      tags: [people]
      summary: List who has changed what
      description: 'An addition to the Voucherify API. The newest change comes first. Some roles see their own changes.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: by, in: query, schema: {type: string}, description: 'A part of the e-mail address of a member, or of the name of a key.'}
        - {name: event, in: query, schema: {type: string}, description: 'What happened, as campaign.updated, or its first word.'}
        - {name: resource, in: query, schema: {type: string}, description: 'The id of what was changed.'}
        - {name: view, in: query, schema: {type: string, enum: [readable]}, description: 'Omit bookkeeping entries, which leaves gaps in the ids, and format changes for people. Without it, projects with compatibility v1.1.0 list changes with their stored names and types.'}
        - {$ref: '#/components/parameters/CreatedAfter'}
        - {$ref: '#/components/parameters/CreatedBefore'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Limit'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditEntryList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mails:
    get:
      operationId: listMails
      tags: [people]
      summary: List mails that wait
      description: 'An addition to the Voucherify API. Mails that wait to be sent, and those that were given up within a week. A demo shows here what it would send.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mails/{mailId}:
    delete:
      operationId: deleteMail
      tags: [people]
      summary: Delete a mail
      description: 'An addition to the Voucherify API. A mail that waits is not sent.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: mailId, in: path, required: true, schema: {type: string}, description: 'The id of a mail.'}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mail-texts:
    get:
      operationId: listMailTexts
      tags: [people]
      summary: List what mails say
      description: 'An addition to the Voucherify API.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailTextList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mail-texts/{textId}:
    put:
      operationId: putMailText
      tags: [people]
      summary: Change what a mail says
      description: 'An addition to the Voucherify API. In a language that has no text yet it makes one.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: textId, in: path, required: true, schema: {type: string}, description: 'The template, a point and the language, as in invitation.de.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailTextPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailText'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteMailText
      tags: [people]
      summary: Go back to the text that comes with Scrip
      description: 'An addition to the Voucherify API. A text in another language than English and German is gone.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: textId, in: path, required: true, schema: {type: string}, description: 'The template, a point and the language, as in invitation.de.'}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/portal-link:
    post:
      operationId: createPortalLink
      tags: [portal]
      summary: Let a customer into her own page
      description: 'An addition to the Voucherify API. The shop''s server asks for the link once it knows who has logged in. It opens a session once; in a frame of the shop it shows the page until it ends.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalLinkCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalLink'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/session:
    post:
      operationId: enterPortal
      tags: [portal]
      summary: Enter with a link
      description: 'An addition to the Voucherify API. The session is in a cookie that no script can read; it lasts 30 days. X-Scrip-Console must be there.'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalEnter'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalSession'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: getPortalSession
      tags: [portal]
      summary: Which customer has entered
      description: 'An addition to the Voucherify API. Requests also need the header X-Scrip-Console.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalSession'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: leavePortal
      tags: [portal]
      summary: Sign out
      description: 'An addition to the Voucherify API. Nothing that the session asks for later succeeds.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      parameters:
        - {name: everywhere, in: query, schema: {type: boolean}, description: 'All sessions of the customer that have begun.'}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/codes:
    post:
      operationId: sendPortalCode
      tags: [portal]
      summary: Send a code by mail
      description: 'An addition to the Voucherify API. Together with the ticket of the answer the code opens a session, once and within ten minutes. Who is no customer yet becomes one. X-Scrip-Console must be there.'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalCodeSend'}
      responses:
        '200':
          description: Sent, whether or not somebody has the address.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalTicket'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/wallet:
    get:
      operationId: getWallet
      tags: [portal]
      summary: What the customer has, and could claim
      description: 'An addition to the Voucherify API. The newest hundred codes, and up to 200 older ones that are neither used up nor over. Each is tried as a redemption would be.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Wallet'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/cards:
    post:
      operationId: addCard
      tags: [portal]
      summary: Add a gift card that the customer was given
      description: 'An addition to the Voucherify API. A card with money and a PIN, and without a holder, becomes hers. Whatever stands against that, the answer is not_applicable, and counts as a wrong guess.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalCardAdd'}
      responses:
        '200':
          description: The card is hers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IDRef'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/claims:
    post:
      operationId: claim
      tags: [portal]
      summary: Claim a code
      description: 'An addition to the Voucherify API. Of a campaign that is claimable, one for each customer. The code is hers when the answer comes; a second claim gives the same one.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalClaim'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/codes/{voucherId}/transactions:
    get:
      operationId: listWalletTransactions
      tags: [portal]
      summary: The statement of a card
      description: 'An addition to the Voucherify API. Of a card of hers; others are not found.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      parameters:
        - {name: voucherId, in: path, required: true, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: cursor, in: query, schema: {type: string}, description: 'next_cursor of the page before.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/redemptions:
    get:
      operationId: listPortalRedemptions
      tags: [portal]
      summary: What the customer has redeemed
      description: 'An addition to the Voucherify API. The newest first.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: cursor, in: query, schema: {type: string}, description: 'next_cursor of the page before.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedemptionList'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/profile:
    get:
      operationId: getPortalProfile
      tags: [portal]
      summary: What the shop knows of the customer
      description: 'An addition to the Voucherify API. As GET /v1/customers/{customerId}.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePortalProfile
      tags: [portal]
      summary: Change her details
      description: 'An addition to the Voucherify API. Not source_id, email and phone, by which customers are recognised.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deletePortalCustomer
      tags: [portal]
      summary: Delete the customer
      description: 'An addition to the Voucherify API. As DELETE /v1/customers/{customerId}, and all her sessions end.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/consents:
    get:
      operationId: listPortalConsents
      tags: [portal]
      summary: What customers can agree to
      description: 'An addition to the Voucherify API. As GET /v1/consents.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Consents'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePortalConsents
      tags: [portal]
      summary: Keep what she agrees to
      description: 'An addition to the Voucherify API. As PUT /v1/customers/{customerId}/consents.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: {type: boolean}}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/export:
    get:
      operationId: exportPortal
      tags: [portal]
      summary: All that is known of the customer
      description: 'An addition to the Voucherify API. Profile, codes, redemptions and orders.'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalExport'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/session:
    post:
      operationId: signIn
      tags: [people]
      summary: Sign in
      description: 'An addition to the Voucherify API. The session is in a cookie that no script can read; it lasts twelve hours. X-Scrip-Console must be there.'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffSignIn'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: getStaffSession
      tags: [people]
      summary: Who has signed in, and what they may do
      description: 'An addition to the Voucherify API. Requests with a session also need the header X-Scrip-Console.'
      security:
        - {session: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: signOut
      tags: [people]
      summary: Sign out
      description: 'An addition to the Voucherify API. Nothing that the session asks for later succeeds.'
      security:
        - {session: []}
      responses:
        '204': {description: Signed out.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/links:
    post:
      operationId: useStaffLink
      tags: [people]
      summary: Set a password by a link
      description: 'An addition to the Voucherify API. A link opens once. Without a password the answer says whose it is, and nobody is signed in.'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffLinkUse'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/provider:
    post:
      operationId: beginProvider
      tags: [people]
      summary: Sign in with an identity provider
      description: 'An addition to the Voucherify API. The answer has the page of the provider, which sends people back to /console/entered.'
      security: []
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffProvider'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/provider/session:
    post:
      operationId: enterByProvider
      tags: [people]
      summary: Begin a session with what the identity provider says
      description: 'An addition to the Voucherify API. It opens in the browser that has asked for the page of the provider, once.'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffProviderEnter'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/resets:
    post:
      operationId: resetStaffPassword
      tags: [people]
      summary: Ask for another password
      description: 'An addition to the Voucherify API. A member of the team gets a link by mail. The answer does not tell whether somebody is one.'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffReset'}
      responses:
        '204': {description: A member gets a mail.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/sessions:
    get:
      operationId: listStaffSessions
      tags: [people]
      summary: List your sessions
      description: 'An addition to the Voucherify API. The newest one comes first.'
      security:
        - {session: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSessionList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/sessions/{sessionId}:
    delete:
      operationId: endStaffSession
      tags: [people]
      summary: End one of your sessions
      description: 'An addition to the Voucherify API. For a browser that you have left somewhere.'
      security:
        - {session: []}
      parameters:
        - {name: sessionId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: Ended.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/filters:
    get:
      operationId: listSavedFilters
      tags: [people]
      summary: List your saved filters and those that others share
      description: 'An addition to the Voucherify API. For the lists of the console.'
      security:
        - {session: []}
      parameters:
        - {name: project, in: query, schema: {type: string}, description: 'The id of the project; without it, it is the first one.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SavedFilterList'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: putSavedFilter
      tags: [people]
      summary: Save a filter
      description: 'An addition to the Voucherify API. One of the same list and name is replaced.'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SavedFilterPut'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SavedFilter'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/filters/{filterId}:
    delete:
      operationId: deleteSavedFilter
      tags: [people]
      summary: Forget a saved filter
      description: 'An addition to the Voucherify API. Who manages the team can forget those that others share.'
      security:
        - {session: []}
      parameters:
        - {name: filterId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: Forgotten.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/password:
    put:
      operationId: changeStaffPassword
      tags: [people]
      summary: Change your password
      description: 'An addition to the Voucherify API. Your other sessions end.'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffPassword'}
      responses:
        '204': {description: Changed.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/language:
    put:
      operationId: setStaffLanguage
      tags: [people]
      summary: Say in which language you get mails
      description: 'An addition to the Voucherify API. The console says the one in which you use it.'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffLanguage'}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/second-factor:
    post:
      operationId: beginSecondFactor
      tags: [people]
      summary: Begin with an authenticator app, or end it
      description: 'An addition to the Voucherify API. The answer is for the app. Nothing is asked for at a sign-in before the confirmation.'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffFactorBegin'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffFactor'}
        '204': {description: 'With remove: it asks for no code any more.'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: confirmSecondFactor
      tags: [people]
      summary: Confirm the authenticator app
      description: 'An addition to the Voucherify API. From now on every sign-in asks for a code. The backup codes are in this answer and never again.'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffFactorConfirm'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffBackupCodes'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/members:
    get:
      operationId: listStaffMembers
      tags: [people]
      summary: List the team
      description: 'An addition to the Voucherify API. Keys with the role ADMIN may do so, too.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffMemberList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: inviteStaff
      tags: [people]
      summary: Invite somebody
      description: 'An addition to the Voucherify API. The answer has a link with which she sets a password. Only an owner makes owners.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffMemberCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffLink'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/members/{staffId}:
    put:
      operationId: updateStaff
      tags: [people]
      summary: Change a member
      description: 'An addition to the Voucherify API. With another role, or disabled, she is signed out everywhere.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: staffId, in: path, required: true, schema: {type: string}, description: 'The id or the e-mail address of a member.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffMemberUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffMember'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteStaff
      tags: [people]
      summary: Delete a member
      description: 'An addition to the Voucherify API. Her sessions end. The last owner stays.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: staffId, in: path, required: true, schema: {type: string}, description: 'The id or the e-mail address of a member.'}
      responses:
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/members/{staffId}/link:
    post:
      operationId: linkStaff
      tags: [people]
      summary: Another link for a member
      description: 'An addition to the Voucherify API. For somebody who has lost the first one, or the password. The one before it ends.'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: staffId, in: path, required: true, schema: {type: string}, description: 'The id or the e-mail address of a member.'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffLink'}
        default: {$ref: '#/components/responses/Error'}
  /v1/guessers:
    get:
      operationId: listGuessers
      tags: [public keys]
      summary: Who tries codes through public keys
      description: 'An addition to the Voucherify API. Networks, customers and public keys with codes that could not be applied lately, as this node counts them; those with most come first.'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GuesserList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/guessers/{guesserId}:
    delete:
      operationId: forgetGuesser
      tags: [public keys]
      summary: Let a guesser go on at once
      description: 'An addition to the Voucherify API.'
      parameters:
        - {name: guesserId, in: path, required: true, schema: {type: string}, description: 'The id in the list, or any address of the network.'}
      responses:
        '204': {description: Its wrong guesses are forgotten.}
        default: {$ref: '#/components/responses/Error'}
  /v1/automations:
    get:
      operationId: getAutomations
      tags: [customers]
      summary: Read what happens by itself
      description: 'An addition to the Voucherify API.'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Automations'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateAutomations
      tags: [customers]
      summary: Switch automations on and off
      description: 'An addition to the Voucherify API. A kind that is switched on begins with what is due from then on.'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AutomationsUpdate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Automations'}
        default: {$ref: '#/components/responses/Error'}
  /stop/{pageId}:
    get:
      operationId: getStopPage
      tags: [customers]
      summary: The page on which a customer ends the messages of automations
      description: 'An addition to the Voucherify API. stop_url of an event is the address. It needs no key, and changes nothing.'
      security: []
      parameters:
        - {name: pageId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            text/html: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: stopMessages
      tags: [customers]
      summary: End the messages of automations to a customer
      description: 'An addition to the Voucherify API. Her consent becomes false. Mail programs ask for it by RFC 8058; the body is not read.'
      security: []
      parameters:
        - {name: pageId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            text/html: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
  /gift-cards/{pageId}:
    get:
      operationId: getCardPage
      tags: [vouchers]
      summary: A gift card that was sold, as a page to print
      description: 'An addition to the Voucherify API. page_url of the card is the address. It needs no key.'
      security: []
      parameters:
        - {name: pageId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            text/html: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
  /assets/{assetId}:
    get:
      operationId: getAsset
      tags: [vouchers]
      summary: The QR code or the barcode of a voucher
      description: 'An addition to the Voucherify API. assets of a voucher has the address. It needs no key.'
      security: []
      parameters:
        - {name: assetId, in: path, required: true, schema: {type: string}, description: 'With .png or .svg behind it.'}
      responses:
        '200':
          description: Done.
          content:
            image/png: {schema: {type: string, format: binary}}
            image/svg+xml: {schema: {type: string, format: binary}}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/promotions/validation:
    get:
      operationId: publicValidatePromotions
      tags: [public keys]
      summary: Promotions that apply to an order, from a page
      description: 'The call of voucherify.js without a code. Parameters are those of /client/v1/validate.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - {name: code, in: query, schema: {type: string}, description: 'Is ignored.'}
        - {name: amount, in: query, schema: {type: string}, description: 'Of the order, in minor units.'}
        - {name: item, in: query, style: deepObject, schema: {type: object}, description: 'Lines of the order: item[0][product_id], item[0][quantity], …'}
        - {name: order, in: query, style: deepObject, schema: {type: object}}
        - {name: customer, in: query, style: deepObject, schema: {type: object}}
        - {name: metadata, in: query, style: deepObject, schema: {type: object}}
        - {name: gift, in: query, style: deepObject, schema: {type: object}}
        - {name: reward, in: query, style: deepObject, schema: {type: object}}
        - {name: tracking_id, in: query, schema: {type: string}}
        - {name: session_type, in: query, schema: {type: string, enum: [LOCK]}}
        - {name: session_key, in: query, schema: {type: string}}
        - {name: session_ttl, in: query, schema: {type: string}}
        - {name: session_ttl_unit, in: query, schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionValidation'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/validate:
    get:
      operationId: publicValidateVoucher
      tags: [public keys]
      summary: Validate one voucher from a page (older form)
      description: 'The call of voucherify.js. Fields of objects stand in brackets, as in item[0][quantity]=2, customer[source_id]=ann and metadata[channel]=web. The words undefined and null count as absent. A voucher that cannot be applied answers 200 with valid: false.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - {name: code, in: query, required: true, schema: {type: string}}
        - {name: amount, in: query, schema: {type: string}, description: 'Of the order, in minor units.'}
        - {name: item, in: query, style: deepObject, schema: {type: object}, description: 'Lines of the order: item[0][product_id], item[0][quantity], …'}
        - {name: order, in: query, style: deepObject, schema: {type: object}}
        - {name: customer, in: query, style: deepObject, schema: {type: object}}
        - {name: metadata, in: query, style: deepObject, schema: {type: object}}
        - {name: gift, in: query, style: deepObject, schema: {type: object}}
        - {name: reward, in: query, style: deepObject, schema: {type: object}}
        - {name: tracking_id, in: query, schema: {type: string}}
        - {name: session_type, in: query, schema: {type: string, enum: [LOCK]}}
        - {name: session_key, in: query, schema: {type: string}}
        - {name: session_ttl, in: query, schema: {type: string}}
        - {name: session_ttl_unit, in: query, schema: {type: string}}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherValidation'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/validations:
    post:
      operationId: publicValidate
      tags: [public keys]
      summary: Validate from a page
      description: 'As POST /v1/validations. Of a voucher that cannot be applied it says not_applicable and nothing else, unless the caller may know the voucher. With a session it reserves, where the project allows that.'
      security:
        - {clientId: [], clientToken: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationResponse'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/redemptions:
    post:
      operationId: publicRedeem
      tags: [public keys]
      summary: Redeem from a page
      description: 'As POST /v1/redemptions, where the project allows public keys to redeem. The request names a customer.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedeemResponse'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/redeem:
    post:
      operationId: publicRedeemVoucher
      tags: [public keys]
      summary: Redeem one voucher from a page (older form)
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - {name: code, in: query, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OlderRedeemRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redemption'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/qualifications:
    post:
      operationId: publicQualify
      tags: [public keys]
      summary: Ask from a page what a customer may use
      description: 'As POST /v1/qualifications. What the customer holds is shown for the token of the customer alone, and of campaigns those of which a page can get a code.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerToken'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Qualification'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/promotions/tiers:
    get:
      operationId: publicPromotionTiers
      tags: [public keys]
      summary: List the promotion tiers that are on now
      description: 'Without limits and summary.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Order'
        - {name: is_available, in: query, schema: {type: boolean}, description: 'May be true.'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTierList'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/publish:
    post:
      operationId: publicPublish
      tags: [public keys]
      summary: Get the code of a campaign that each customer gets once
      description: 'The customer is that of the token, whatever the body says. The campaign needs join_once. Where the project allows public keys to publish.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerToken'
        - {name: campaign, in: query, schema: {type: string}, description: 'The name or the id. Required unless the body has it.'}
        - {name: join_once, in: query, schema: {type: boolean}, description: 'Changes nothing.'}
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/customers:
    post:
      operationId: publicCustomer
      tags: [public keys]
      summary: Add to the profile of the customer
      description: 'The customer is that of the token. Names by which customers are recognised can be sent, not changed. Where the project allows public keys to update_customer.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerToken'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerRequest'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/events:
    post:
      operationId: publicTrack
      tags: [public keys]
      summary: Keep something that the customer did, a custom event
      description: 'The customer is that of the token. Where the project allows public keys to track.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerToken'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomEvent'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomEventAnswer'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/consents:
    get:
      operationId: publicConsents
      tags: [public keys]
      summary: List what customers can agree to
      description: 'As GET /v1/consents.'
      security:
        - {clientId: [], clientToken: []}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Consents'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/customers/{customerId}/consents:
    put:
      operationId: publicUpdateConsents
      tags: [public keys]
      summary: Keep what a customer agrees to
      description: 'Of the customer of the token, where the project allows public keys to update_customer.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/CustomerToken'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: {type: boolean}}
      responses:
        '204': {description: Kept.}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/vouchers:
    get:
      operationId: publicVouchers
      tags: [public keys]
      summary: List the vouchers that the customer holds
      description: 'The customer is that of the token.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerToken'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherList'}
        default: {$ref: '#/components/responses/Error'}
  /readyz:
    get:
      operationId: isReady
      tags: [access]
      summary: Whether to send requests to this server
      description: 'An addition to the Voucherify API, for load balancers. It needs no key, and is answered when the server refuses others for want of room.'
      security: []
      responses:
        '200':
          description: Send requests here.
          content:
            text/plain: {schema: {type: string}}
        '503':
          description: Ask another server of the cluster.
          content:
            text/plain: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
components:
  securitySchemes:
    appId: {type: apiKey, in: header, name: X-App-Id}
    appToken: {type: apiKey, in: header, name: X-App-Token}
    clientId: {type: apiKey, in: header, name: X-Client-Application-Id}
    clientToken: {type: apiKey, in: header, name: X-Client-Token}
    bearer: {type: http, scheme: bearer}
    basic: {type: http, scheme: basic}
    session: {type: apiKey, in: cookie, name: __Host-scrip}
    managementId: {type: apiKey, in: header, name: X-Management-Id}
    managementToken: {type: apiKey, in: header, name: X-Management-Token}
    customerSession: {type: apiKey, in: cookie, name: __Host-scrip-my}
    customerLink: {type: apiKey, in: header, name: X-Customer-Token}
  responses:
    Error:
      description: Refused, not done, or unknown; outcome says which.
      headers:
        X-Request-Id: {schema: {type: string}}
        Retry-After: {schema: {type: integer}, description: Seconds; with 429, 503 and 504.}
        X-Rate-Limit-Retry: {schema: {type: integer}, description: 'With 429: the second of the epoch from which on to try again.'}
        Link: {schema: {type: string}, description: The page of the key.}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  parameters:
    CustomerToken: {name: X-Customer-Token, in: header, schema: {type: string}, description: 'Proves who the customer is: from POST /v1/customers/{customerId}/token.'}
    ProductId: {name: productId, in: path, required: true, description: 'The id or the source_id of the product.', schema: {type: string}}
    SkuId: {name: skuId, in: path, required: true, description: 'The id or the source_id of the SKU.', schema: {type: string}}
    ProductCollectionId: {name: productCollectionId, in: path, required: true, description: 'The id or the name of the collection.', schema: {type: string}}
    SegmentId: {name: segmentId, in: path, required: true, description: 'The id or the name of the segment.', schema: {type: string}}
    CategoryId: {name: categoryId, in: path, required: true, description: 'The id or the name of the category.', schema: {type: string}}
    ProjectId: {name: projectId, in: path, required: true, description: 'The id of a project in which the caller may work.', schema: {type: string}}
    UserId: {name: userId, in: path, required: true, description: 'The id or the e-mail address of a member of the team.', schema: {type: string}}
    StackingRulesId: {name: stackingRulesId, in: path, required: true, schema: {type: string}}
    MetadataSchemaId: {name: metadataSchemaId, in: path, required: true, description: 'The id of the schema, or what it is about.', schema: {type: string}}
    Code: {name: code, in: path, required: true, schema: {type: string}, description: 'A code, or the id of a voucher; a code wins over an id of the same text.'}
    CampaignId: {name: campaignId, in: path, required: true, schema: {type: string}, description: The id or the name of a campaign.}
    AskedId: {name: requestId, in: path, required: true, schema: {type: string}, description: The id of a request.}
    RedemptionId: {name: redemptionId, in: path, required: true, schema: {type: string}}
    CustomerId: {name: customerId, in: path, required: true, schema: {type: string}, description: The id or the source_id of a customer.}
    OrderId: {name: orderId, in: path, required: true, schema: {type: string}, description: The id or the source_id of an order.}
    AsyncActionId: {name: asyncActionId, in: path, required: true, schema: {type: string}}
    PromotionTierId: {name: promotionTierId, in: path, required: true, schema: {type: string}, description: The id of a promotion tier.}
    ReferralCode: {name: memberId, in: path, required: true, schema: {type: string}, description: The code or the id of a referral code.}
    HolderId: {name: holderId, in: path, required: true, schema: {type: string}, description: 'The id of a referee, as the list of holders has it.'}
    MemberId: {name: memberId, in: path, required: true, schema: {type: string}, description: The code or the id of a loyalty card.}
    PendingPointsId: {name: pendingPointsId, in: path, required: true, schema: {type: string}, description: The id of an entry of pending points.}
    EarningRuleId: {name: earningRuleId, in: path, required: true, schema: {type: string}, description: The id of an earning rule.}
    RewardId: {name: rewardId, in: path, required: true, schema: {type: string}, description: The id of a reward.}
    StackId: {name: stackId, in: path, required: true, schema: {type: string}, description: The id of a promotion stack.}
    IsAvailable: {name: is_available, in: query, schema: {type: boolean}, description: 'Tiers that are switched on and within their dates, or those that are not.'}
    RuleId: {name: ruleId, in: path, required: true, schema: {type: string}, description: The id of a validation rule.}
    AssignmentId: {name: assignmentId, in: path, required: true, schema: {type: string}}
    KeyId: {name: keyId, in: path, required: true, schema: {type: string}}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      schema: {type: string, minLength: 1, maxLength: 255}
      description: 'The same key with the same request gives the same outcome for at least 24 hours; with another request, 409; for a redemption that was rolled back since, already_rolled_back. A retry repeats ids, dates, result, order and amounts, and of the voucher active, the uses and the balance of then. Metadata, dates, category, information and holder of the voucher and the profile of the customer are those of now.'
    Consistency: {name: consistency, in: query, schema: {type: string, enum: [strong, stale], default: strong}, description: 'With stale a node of a cluster answers from what it holds, without a word of the others, also while no node leads. The header X-Data-Age says how many milliseconds old that may be.'}
    Prefer: {name: Prefer, in: header, schema: {type: string}, description: 'return=minimal asks for ids, code, result, status, amounts and key only.'}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 10}}
    Page: {name: page, in: query, schema: {type: integer, minimum: 1, default: 1}, description: 'Any depth; past the end the list is empty.'}
    Cursor: {name: cursor, in: query, schema: {type: string}, description: 'next_cursor of the page before.'}
    Order: {name: order, in: query, schema: {type: string, default: '-created_at'}, description: 'The field to sort by, with - in front for descending: created_at, which has no bound, or updated_at, id and, where the objects have them, name, code, voucher_code, tracking_id, customer_id, source_id, email, type and category. By those a list of up to 5,000 objects can be sorted; a longer one is refused with query_too_large.'}
    Filters:
      name: filters
      in: query
      schema: {type: string}
      description: 'Conditions on the fields of the objects in JSON, as {"code": {"conditions": {"$starts_with": ["A"]}}}; the same may be said as filters[code][conditions][$starts_with][0]=A. A junction or takes what meets one of them. A field or an operator that is not known is refused.'
    Search: {name: search, in: query, schema: {type: string}, description: 'Only objects that have this text somewhere: in a code, a name, an address, metadata. Capitals do not count.'}
    StartingAfter: {name: starting_after, in: query, schema: {type: string, format: date-time}, description: 'Exclusive. The page is extended to the end of its last millisecond.'}
    StartingAfterId: {name: starting_after_id, in: query, schema: {type: string}}
    CampaignFilter: {name: campaign, in: query, schema: {type: string}}
    CampaignIdFilter: {name: campaign_id, in: query, schema: {type: string}, description: The same as campaign.}
    CustomerFilter: {name: customer, in: query, schema: {type: string}, description: The id or source_id of a customer. customer_id means the same.}
    HolderFilter: {name: holder_id, in: query, schema: {type: string}}
    CodeFilter: {name: code, in: query, schema: {type: string}}
    CategoryFilter: {name: category, in: query, schema: {type: string}}
    VoucherFilter: {name: voucher, in: query, schema: {type: string}, description: A code.}
    OrderFilter: {name: order_id, in: query, schema: {type: string}, description: The id or source_id of an order.}
    ResultFilter: {name: result, in: query, schema: {type: string, enum: [SUCCESS, FAILURE]}}
    StatusFilter: {name: status, in: query, schema: {type: string, enum: [SUCCEEDED, FAILED, ROLLED_BACK]}, description: An addition to the Voucherify API.}
    CampaignStatusFilter: {name: campaign_status, in: query, schema: {type: string, enum: [DONE, IN_PROGRESS, FAILED, DRAFT, MODIFYING]}}
    VoucherTypeFilter: {name: voucher_type, in: query, schema: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}}
    TypeFilter: {name: type, in: query, schema: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}}
    ReferralFilter: {name: is_referral_code, in: query, schema: {type: boolean}}
    ActiveFilter: {name: active, in: query, schema: {type: boolean}}
    RelatedTypeFilter: {name: related_object_type, in: query, schema: {type: string}}
    RelatedIdFilter: {name: related_object_id, in: query, schema: {type: string}}
    CampaignTypeFilter: {name: campaign_type, in: query, schema: {type: string, enum: [DISCOUNT_COUPONS, GIFT_VOUCHERS, LOYALTY_PROGRAM, PROMOTION, REFERRAL_PROGRAM]}}
    EmailFilter: {name: email, in: query, schema: {type: string}, description: The customer whom the address leads to.}
    CityFilter: {name: city, in: query, schema: {type: string}, description: The city of the address.}
    ExportId: {name: exportId, in: path, required: true, schema: {type: string}}
    ForSpreadsheet: {name: for, in: query, schema: {type: string, enum: [programs, spreadsheet]}, description: 'An addition to the Voucherify API. spreadsheet puts an apostrophe before text in CSV that a spreadsheet would run or change, such as =1+1 and 000123. An import removes it. Plain numbers stay numbers.'}
    ExportToken: {name: token, in: query, schema: {type: string}, description: That of result.url. It is good for an hour.}
    Range: {name: Range, in: header, schema: {type: string}, description: 'One range of bytes, as bytes=1000-.'}
    NotDry: {name: dry, in: query, schema: {type: boolean}, description: 'An addition to the Voucherify API. Refused with not_supported when true: only single redemptions, returns and validations can be tried out.'}
    NameFilter: {name: name, in: query, schema: {type: string}}
    CreatedAfter: {name: 'created_at[after]', in: query, schema: {type: string, format: date-time}, description: 'Inclusive. A date without a time is the beginning of that day in the project''s time zone.'}
    CreatedBefore: {name: 'created_at[before]', in: query, schema: {type: string, format: date-time}}
    UpdatedAfter: {name: 'updated_at[after]', in: query, schema: {type: string, format: date-time}, description: 'Inclusive. Refused for objects that have no updated_at.'}
    UpdatedBefore: {name: 'updated_at[before]', in: query, schema: {type: string, format: date-time}}
    StartDate: {name: start_date, in: query, schema: {type: string}, description: 'Only what was created then or later: an instant or a date.'}
    EndDate: {name: end_date, in: query, schema: {type: string}, description: 'Only what was created before: an instant or a date.'}
    ErrorKeyFilter: {name: key, in: query, schema: {type: string}, description: 'The key of the error that was answered.'}
    LastEventId: {name: Last-Event-ID, in: header, schema: {type: string}}
    VouchersCount: {name: vouchers_count, in: query, schema: {type: integer, minimum: 1, default: 1}}
    Force: {name: force, in: query, schema: {type: boolean}, description: Accepted for the SDKs; deletion is always for good.}
    Reason: {name: reason, in: query, schema: {type: string}}
    NoAmount: {name: amount, in: query, schema: {type: integer}, description: 'Refused, since all would be given back: the amount belongs into the body.'}
    TrackingId: {name: tracking_id, in: query, schema: {type: string}}
    Dry: {name: dry, in: query, schema: {type: boolean}, description: 'An addition to the Voucherify API. As in the body: the answer is what would happen, and nothing does.'}
    ImportDry: {name: dry, in: query, schema: {type: boolean}, description: 'An addition to the Voucherify API. The answer is how the file is understood and what would come of it; nothing is created.'}
    ImportFrom: {name: from, in: query, schema: {type: string}, description: 'An addition: the program that wrote the file, if its header does not tell.'}
    ImportAmounts: {name: amounts, in: query, schema: {type: string, enum: [major, minor]}, description: 'An addition: the unit of all money in the file. 12.50 is major, and the same in minor is 1250.'}
    ImportDates: {name: dates, in: query, schema: {type: string, enum: [dmy, mdy, ymd]}, description: 'An addition: the order of day, month and year in dates of three numbers.'}
    ImportDrop: {name: drop, in: query, schema: {type: string}, description: 'An addition: columns, parted by commas, without which the codes are imported.'}
    ImportAnswers: {name: answers, in: query, schema: {type: string}, description: 'An addition: answers to the questions about the file, with a hyphen between them. Each is the id of a question and the letters of its answers: 4821b-0937a. The project remembers them. A list in JSON has no questions.'}
    ImportFix: {name: fix, in: query, explode: true, schema: {type: array, maxItems: 200, items: {type: string}}, description: 'An addition: corrects one row of a table, and may be repeated. The code or a line, a colon, and on, off, skip, free_shipping, undo or a column with its cell: FIVER:minimum_order_amount=20, line 7:skip.'}
    ImportSkip: {name: skip, in: query, schema: {type: string}, description: 'An addition: columns, parted by commas. A code that would lose what one of them says is left out.'}
    Now: {name: now, in: query, schema: {type: string, format: date-time}, description: 'An addition to the Voucherify API. As in the body: the instant to decide for, where nothing is changed.'}
  schemas:
    Error:
      description: 'The body of every answer that is not a success, and the error inside a validation that says valid: false. '
      type: object
      required: [code, key, message, outcome]
      properties:
        code: {type: integer, description: 'The HTTP status.'}
        key: {type: string, description: 'One of the keys in docs/errors; programs branch on it.'}
        message: {type: string, description: 'A sentence for people; it may change between versions.'}
        details: {type: string, description: 'Particular to this case.'}
        request_id: {type: string, description: 'The X-Request-Id of the answer.'}
        resource_id: {type: string, description: 'Together with resource_type, what the error is about.'}
        resource_type: {type: string}
        outcome: {type: string, enum: [not_done, unknown], description: 'Not_done: nothing happened and nothing will. unknown: it may have happened; ask again with the same key.'}
        field: {type: string, description: 'The path of the offending field in the request.'}
        limit_scope: {$ref: '#/components/schemas/LimitScope'}
        limit_period: {$ref: '#/components/schemas/LimitPeriod'}
        limit_measure: {type: string, enum: [redemptions, discount_amount, gift_amount, order_amount], description: 'What the limit is a number of; absent for one of uses.'}
        validation_rule_id: {type: string, description: 'An addition to the Voucherify API. The validation rule that refused.'}
        rule_key: {type: string, description: 'An addition to the Voucherify API. The key of the rule within it.'}
        shopper_message: {type: string, description: 'An addition to the Voucherify API. Why the code is not applied, for a shopper, in a language of Accept-Language. A request without that header gets none.'}
        lacks: {$ref: '#/components/schemas/Lacks'}
    LimitScope:
      description: 'An addition to the Voucherify API. What the limit that is reached counts: all uses of one code, those of one customer of one code or of a campaign, all uses of a campaign, those under one value of an identifier, or the open sessions of a customer.'
      type: string
      enum: [per_code, per_customer_per_code, per_customer_per_campaign, per_campaign, per_identifier, per_branch, sessions_per_customer]
    LimitPeriod:
      description: 'An addition to the Voucherify API. The span of the calendar within which a limit counts, by the clocks of the campaign''s time zone; weeks begin on Monday. Absent: all time.'
      type: string
      enum: [day, week, month]
    Redeemable:
      description: 'Redeemable names what is to be redeemed: the code of a voucher, or the id of a promotion tier or stack. Answers have the tiers of a stack.'
      type: object
      required: [id, object]
      properties:
        object: {type: string, enum: [voucher, promotion_tier, promotion_stack]}
        id: {type: string, minLength: 1, maxLength: 1024}
        gift: {$ref: '#/components/schemas/GiftUse'}
        reward: {$ref: '#/components/schemas/RewardUse'}
        pin: {type: string, description: 'An addition to the Voucherify API. The PIN of a card that has one.'}
        scanned: {type: boolean, description: 'An addition to the Voucherify API. The card was read and not typed, so it needs no PIN unless its campaign always asks. Public keys cannot say so.'}
        given: {$ref: '#/components/schemas/Given', description: 'An addition to the Voucherify API. With sold: what the code took off. A gift card says that in gift.credits.'}
    ShownKey:
      description: 'An addition to the Voucherify API. The key of the request, in the answer to the POST that carried it: the header Idempotency-Key, or idempotency_key of the item of a batch. Absent everywhere else, also where the key was taken from a field of the body: the server keeps a hash of it.'
      type: string
    GiftUse:
      description: 'GiftUse asks for a part of a gift card''s balance. Without credits the order''s amount is the maximum, and the balance is what it can be paid with.'
      type: object
      properties:
        credits: {type: integer, minimum: 0}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An addition to the Voucherify API. That of the card. Another one is refused.'}
    RewardUse:
      description: 'RewardUse says what to spend points of a loyalty card for: a reward, which has its price, or a number of points. The order costs the same.'
      type: object
      properties:
        points: {type: integer, minimum: 0}
        id: {type: string, maxLength: 255, description: 'The id of a reward.'}
    Order:
      description: 'Order is the cart of a request. Amounts are minor units of the currency. The server also reads numbers that are text, and lines with fractions: docs/reference/voucherify.md.'
      type: object
      properties:
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255}
        status: {type: string, enum: [CREATED, PAID, CANCELED, FULFILLED]}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An addition to the Voucherify API. ISO 4217; absent means that of the order as it is known here, else the project''s.'}
        amount: {type: integer, minimum: 0, description: 'What the order costs before codes and gift cards. Exactly what is left to pay of an order means that order, too.'}
        initial_amount: {type: integer, minimum: 0}
        discount_amount: {type: integer, minimum: 0}
        items: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/OrderItem'}, description: 'With the metadata of the order and of the request they may take 256 KiB, which is the bound of the body too.'}
        metadata: {type: object}
    OrderItem:
      description: 'OrderItem is a line of the cart. price is for one unit, amount for the line.'
      type: object
      properties:
        source_id: {type: string, maxLength: 255}
        product_id: {type: string, maxLength: 255}
        sku_id: {type: string, maxLength: 255}
        related_object: {type: string, enum: [product, sku]}
        quantity: {type: integer, minimum: 0}
        initial_quantity: {type: integer, minimum: 0}
        discount_quantity: {type: integer, minimum: 0}
        price: {type: integer, minimum: 0}
        amount: {type: integer, minimum: 0}
        initial_amount: {type: integer, minimum: 0}
        discount_amount: {type: integer, minimum: 0}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
        returned_quantity: {type: integer, minimum: 0, description: 'An addition to the Voucherify API. How many of quantity came back. Where an order is changed, a line that says it is for the others.'}
        metadata: {type: object}
    ItemProduct:
      description: 'ItemProduct describes a line''s product or SKU where it is bought.'
      type: object
      properties:
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255}
        name: {type: string}
        sku: {type: string}
        price: {type: integer, minimum: 0}
        override: {type: boolean}
        metadata: {type: object}
    CustomerRequest:
      description: 'The customer part of a request, and the whole body of a customer create. A customer is found by id, else by source_id, e-mail address or phone, and made when there is none; profile fields that are present replace the stored ones.'
      type: object
      properties:
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255, description: 'A whole number is taken, too, and means its digits.'}
        name: {type: string}
        description: {type: string}
        email: {type: string}
        phone: {type: string, description: 'With the code of the country, behind + or 00, the customer is known by it.'}
        birthdate: {type: string}
        birthday: {type: string}
        address: {$ref: '#/components/schemas/Address'}
        metadata: {type: object}
    Address:
      description: 'Address is a postal address.'
      type: object
      properties:
        city: {type: string}
        country: {type: string}
        line_1: {type: string}
        line_2: {type: string}
        postal_code: {type: string}
        state: {type: string}
    Options:
      description: 'Options are what a request wants of the answer.'
      type: object
      properties:
        expand: {type: array, items: {type: string, enum: [order, redeemable, redemption, category, validation_rules]}}
        application_mode: {type: string, enum: [ALL, PARTIAL], description: 'An addition to the Voucherify API. Stands in for redeemables_application_mode of the project''s stacking rules: ALL, one redeemable that is refused refuses all; PARTIAL, it is left out.'}
    Session:
      description: 'A reservation: of a validation, what to reserve; of a redemption, by key, what was reserved for it. Validating again with the same key takes the place of what the key reserved before.'
      type: object
      properties:
        key: {type: string, maxLength: 255, description: 'The caller''s name for it; without one the answer has a new one.'}
        type: {type: string, enum: [LOCK]}
        ttl: {type: integer, minimum: 0, description: 'How long it lasts, in ttl_unit; 0 and absent mean as long as the campaign allows by default. What is longer than the campaign allows is cut.'}
        ttl_unit: {type: string, enum: [DAYS, HOURS, MINUTES, SECONDS, MILLISECONDS, MICROSECONDS, NANOSECONDS]}
        paying: {type: boolean, description: 'An addition to the Voucherify API. The customer is paying for this cart, so no other cart of hers takes the reservation over.'}
    SessionGranted:
      description: 'What was reserved, and for how long.'
      type: object
      required: [key, ttl, ttl_unit, type]
      properties:
        key: {type: string}
        type: {type: string, const: LOCK}
        ttl: {type: integer}
        ttl_unit: {type: string, enum: [DAYS, HOURS, MINUTES, SECONDS, MILLISECONDS, MICROSECONDS, NANOSECONDS]}
        expires_at: {type: string, format: date-time, description: 'An addition to the Voucherify API. The first instant at which nothing is reserved any more.'}
    RedeemRequest:
      description: 'RedeemRequest is the body of POST /v1/redemptions, of POST /v1/validations, of POST /v1/explain, and of the older POST /v1/vouchers/{code}/redemption and …/validate, whose code stands in the path.'
      type: object
      required: [redeemables]
      properties:
        redeemables: {type: array, minItems: 1, maxItems: 30, items: {$ref: '#/components/schemas/Redeemable'}}
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        tracking_id: {type: string}
        metadata: {type: object}
        options: {$ref: '#/components/schemas/Options'}
        gift: {$ref: '#/components/schemas/GiftUse', description: 'Belongs to the older bodies, whose voucher stands in the path.'}
        reward: {$ref: '#/components/schemas/RewardUse', description: 'As gift.'}
        pin: {type: string, description: 'As gift.'}
        scanned: {type: boolean, description: 'As gift.'}
        idempotency_key: {type: string, description: 'Read in the items of a batch. Elsewhere the header carries it, and this field is ignored.'}
        session: {$ref: '#/components/schemas/Session'}
        identifiers: {$ref: '#/components/schemas/Identifiers'}
        dry: {type: boolean, description: 'An addition to the Voucherify API. The answer is what would happen, and nothing does.'}
        past: {type: boolean, description: 'An addition to the Voucherify API. It is from before you moved here: it counts for its customer, and takes nothing else. order.discount_amount says what the code took off, and gift.credits or reward.points what a card paid. Validations and explain refuse it.'}
        created_at: {type: string, format: date-time, description: 'An addition to the Voucherify API. With past or sold: when it was. Else it is ignored.'}
        now: {type: string, format: date-time, description: 'An addition to the Voucherify API. The instant to decide for, where nothing is changed; absent for the present.'}
        sold: {type: boolean, description: 'An addition to the Voucherify API. The shop has made the sale already, and each redeemable says what it gave. What is refused stands in beyond_limit of the answer. It needs order.source_id and the scope sold.'}
    Identifiers:
      description: 'An addition to the Voucherify API. What limits with the scope per_identifier count by, such as {"device": "a81f"}. An empty value says nothing.'
      type: object
      maxProperties: 8
      propertyNames: {type: string, minLength: 1, maxLength: 64}
      additionalProperties: {type: [string, 'null'], maxLength: 255}
    RollbackRequest:
      description: 'RollbackRequest is the body of POST /v1/redemptions/{id}/rollback and …/rollbacks. The SDK sends reason and tracking_id in the query instead; the server puts them here.'
      type: object
      properties:
        reason: {type: string}
        tracking_id: {type: string}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        order: {$ref: '#/components/schemas/Order'}
        metadata: {type: object}
        amount: {type: integer, minimum: 0, description: 'An addition to the Voucherify API. How much of the redemption of a gift card or a loyalty card to give back, in minor units or points; absent means all that is left.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An addition to the Voucherify API. That of the card. Another one is refused.'}
    Redemption:
      description: 'Redemption is one use of a voucher. Fields that strict clients require and that have no value are null.'
      type: object
      required: [channel, customer, customer_id, date, id, metadata, object, order, redemption, related_object_id, related_object_type, result, status, tracking_id]
      properties:
        id: {type: string}
        object: {type: string, const: redemption}
        date: {type: string, format: date-time}
        customer_id: {type: [string, 'null']}
        tracking_id: {type: [string, 'null']}
        metadata: {type: object}
        amount: {type: integer, description: 'What was taken from a gift card, in minor units, or the points of a loyalty card. Other redemptions have none: what they took off is in order.'}
        redemption: {type: [string, 'null'], description: 'The redemption of the stack that this one belongs to.'}
        result: {type: string, enum: [SUCCESS, FAILURE]}
        status: {type: string, enum: [SUCCEEDED, FAILED, ROLLED_BACK]}
        failure_code: {type: string}
        failure_message: {type: string}
        order: {oneOf: [{$ref: '#/components/schemas/OrderCalculated'}, {type: 'null'}]}
        channel: {$ref: '#/components/schemas/Channel'}
        customer: {oneOf: [{$ref: '#/components/schemas/SimpleCustomer'}, {type: 'null'}]}
        related_object_type: {type: string, enum: [voucher, promotion_tier, redemption], description: 'redemption for one that stands for a stack.'}
        related_object_id: {type: string}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        reward: {$ref: '#/components/schemas/RedeemedReward', description: 'What the points of a loyalty card were spent for.'}
        voucher: {$ref: '#/components/schemas/Voucher'}
        promotion_tier: {$ref: '#/components/schemas/PromotionTier', description: 'Instead of a voucher, where no code was needed.'}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean, description: 'An addition to the Voucherify API. This answer repeats an earlier one of the same key.'}
        dry: {type: boolean, description: 'An addition to the Voucherify API. Nothing of this happened, and there is no id.'}
        past: {type: boolean, description: 'An addition to the Voucherify API. It is from before the shop moved here, and took nothing here.'}
        rolled_back_amount: {type: integer, description: 'An addition to the Voucherify API. What rollbacks have given back of amount.'}
        returned_discount_amount: {type: integer, description: 'An addition to the Voucherify API. By how much a discount that still stands is smaller, since goods came back.'}
        replaced_by: {type: string, description: 'An addition to the Voucherify API. The order was changed since, and this redemption has its place.'}
        branch_id: {type: string, description: 'An addition to the Voucherify API. Where it was done.'}
        till_id: {type: string}
    Debt:
      type: object
      description: Value that a customer spent before the order or referral that earned it was reversed.
      required: [voucher_id, type, amount]
      properties:
        voucher_id: {type: string, description: 'The card that carries the debt, or the reward code that was used.'}
        type: {type: string, enum: [LOYALTY_CARD, GIFT_VOUCHER, DISCOUNT_VOUCHER]}
        amount: {type: integer, description: 'The whole debt of the card in points or minor units. 1 for a discount code.'}
        currency: {type: string, description: 'Of a gift card.'}
    GiftTaken:
      description: 'GiftTaken is what a redemption took from a gift card, or a rollback gave back.'
      type: object
      required: [amount]
      properties:
        amount: {type: integer}
    Channel:
      description: 'Channel is who asked: the application id of the key, or the id of a member of the team.'
      type: object
      required: [channel_id, channel_type]
      properties:
        channel_id: {type: string}
        channel_type: {type: string, const: API}
    SimpleCustomer:
      description: 'SimpleCustomer names the customer of a redemption.'
      type: object
      required: [id, object]
      properties:
        id: {type: string}
        source_id: {type: string}
        name: {type: string}
        email: {type: string}
        metadata: {type: object}
        object: {type: string, const: customer}
    RedeemResponse:
      description: 'RedeemResponse is the answer of POST /v1/redemptions. redemptions has one for each code, in the order in which they were applied; order is the order after all of them.'
      type: object
      required: [redemptions]
      properties:
        redemptions: {type: array, items: {$ref: '#/components/schemas/Redemption'}}
        parent_redemption: {$ref: '#/components/schemas/Redemption', description: 'Stands for all of them, and is what is rolled back to give them all back. A request for one code has none.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        inapplicable_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'What the mode PARTIAL left out because it was refused.'}
        skipped_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'What the stacking rules left out.'}
        difference_due: {type: integer, description: 'An addition to the Voucherify API. Only after a change of an order: what the customer still has to pay, below zero what she gets back.'}
        credits_due: {type: integer, description: 'An addition to the Voucherify API. The same for gift cards, which have moved already.'}
        rolled_back_due: {type: integer, description: 'An addition to the Voucherify API. The part of both that rollbacks had given back since the customer paid.'}
        spent_of_cards: {type: integer, description: 'An addition to the Voucherify API. What their holders have spent of the sold gift cards that the change ends. difference_due does not count it.'}
        beyond_limit: {type: array, items: {$ref: '#/components/schemas/BeyondLimit'}, description: 'An addition to the Voucherify API. With sold: what is no redemption. If that is all, redemptions is empty and there is no order.'}
    LeftOut:
      description: 'Redeemables that were not applied, with the reason for each. Absent when there are none.'
      type: array
      items: {$ref: '#/components/schemas/RedeemableResult'}
    OrderCalculated:
      description: 'OrderCalculated is an order as discounts left it. The sums hold: total_discount_amount = discount_amount + items_discount_amount, total_amount = amount − total_discount_amount, never below zero. The applied amounts are the part of them that this request''s redeemable gave.'
      type: object
      required: [amount, customer_id, metadata, object, referrer_id, total_amount, total_applied_discount_amount, total_discount_amount]
      properties:
        id: {type: string}
        source_id: {type: string}
        status: {type: string}
        currency: {type: string}
        amount: {type: integer, minimum: 0}
        initial_amount: {type: integer}
        discount_amount: {type: integer}
        items_discount_amount: {type: integer}
        total_discount_amount: {type: integer, minimum: 0}
        total_amount: {type: integer, minimum: 0}
        applied_discount_amount: {type: integer}
        items_applied_discount_amount: {type: integer}
        total_applied_discount_amount: {type: integer, minimum: 0}
        returned_amount: {type: integer, description: 'An addition to the Voucherify API. Of an order that is read by itself: what the goods cost that came back. total_amount without it is what the customer pays for the rest.'}
        past: {type: boolean, description: 'An addition to the Voucherify API. The order is from before the shop moved here.'}
        items: {type: array, items: {$ref: '#/components/schemas/OrderItemCalculated'}}
        metadata: {type: object}
        customer_id: {type: [string, 'null']}
        customer: {$ref: '#/components/schemas/OrderCustomer', description: 'Of an order that is read by itself, and of a validation with the defaults of Voucherify.'}
        referrer_id: {type: [string, 'null']}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: order}
        redemptions: {type: object, additionalProperties: {$ref: '#/components/schemas/OrderRedemption'}, description: 'Those of a stack, by their ids.'}
        notice: {type: string, description: 'An addition to the Voucherify API. That a card which paid for an order stays charged after the order was cancelled, or that writing the order down has changed none of its codes.'}
        applied_payment_amount: {type: integer, minimum: 1, description: 'An addition to the Voucherify API. The part of total_applied_discount_amount that gift cards and points have paid, which lowers no tax. Absent is 0.'}
        debts: {type: array, items: {$ref: '#/components/schemas/Debt'}, description: 'An addition to the Voucherify API. Debts for spent points and rewards that the request reverses, as of the response. Absent when the object is read later.'}
    EarlierOrders:
      description: 'EarlierOrders is what a customer ordered before the shop moved here.'
      type: object
      required: [count]
      properties:
        count: {type: integer, minimum: 0, maximum: 365000}
        amount: {type: integer, minimum: 0, description: 'Of all together, in minor units.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'That of the project. Another one is refused.'}
    OrderCustomer:
      description: 'OrderCustomer names the customer of an order.'
      type: object
      required: [id, object]
      properties:
        id: {type: string}
        object: {type: string, const: customer}
    OrderPut:
      description: 'OrderPut is what the shop says of an order. A field that is absent stays as it is, and of metadata each key. Whole orders may be sent back.'
      allOf:
        - $ref: '#/components/schemas/Order'
        - type: object
          properties:
            customer: {$ref: '#/components/schemas/CustomerRequest'}
            updated_at: {type: string, format: date-time, description: 'Says from when a copy of the order is. One that would undo a later change is refused with outdated_copy.'}
            created_at: {type: string, format: date-time, description: 'That of the order says that the request is a copy of it. With past it says when the order was placed. Any other is ignored.'}
            past: {type: boolean, description: 'An addition to the Voucherify API. The order is from before you moved here: it counts for its customer and earns nothing. Said when the order is first written, and stays.'}
    OrderChange:
      description: 'OrderChange is the body of POST /v1/orders/{orderId}/changes: what is to be another in an order that codes were redeemed on. What is absent stays.'
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order', description: 'Items, amount and metadata as they are from now on.'}
        redeemables: {type: array, maxItems: 30, items: {$ref: '#/components/schemas/Redeemable'}, description: 'All codes that the order has from now on. Absent: those that it has. An empty list: none.'}
        difference_due: {type: integer, description: 'What the caller expects of the answer. With another result nothing happens.'}
        session: {$ref: '#/components/schemas/Session'}
        reason: {type: string}
        tracking_id: {type: string, maxLength: 255}
        metadata: {type: object}
        dry: {type: boolean, description: 'The answer is what would happen, and nothing does.'}
        sold: {type: boolean, description: 'The shop has made the change already, and each of redeemables says what it gives now, as in a redemption.'}
    OrderList:
      description: One page of a list.
      type: object
      required: [object, data_ref, orders, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: orders}
        orders: {type: array, items: {$ref: '#/components/schemas/OrderCalculated'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    CustomEvent:
      description: 'CustomEvent is the body of POST /v1/events: something that a customer did.'
      type: object
      required: [customer, event]
      properties:
        event: {type: string, maxLength: 255}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        referral: {$ref: '#/components/schemas/EventReferral', description: 'Who has brought the customer, where a referral succeeds by the event.'}
        loyalty: {$ref: '#/components/schemas/EventLoyalty', description: 'The card that earns points for it; else it is the customer''s.'}
        metadata: {type: object}
    CustomEventAnswer:
      description: 'CustomEventAnswer repeats what was kept.'
      type: object
      required: [customer, id, loyalty, metadata, object, referral, type]
      properties:
        object: {type: string, const: event}
        type: {type: string, description: 'The name of the event.'}
        id: {type: string, description: 'An addition to the Voucherify API.'}
        customer: {$ref: '#/components/schemas/CustomEventPerson'}
        referral: {type: 'null'}
        loyalty: {type: 'null'}
        metadata: {type: object}
    PermanentDeletion:
      description: 'PermanentDeletion says that a customer was deleted.'
      type: object
      required: [id, created_at, related_object_id, related_object, status, data_json, object]
      properties:
        id: {type: string}
        created_at: {type: string, format: date-time}
        related_object_id: {type: string, description: 'The id that the customer had.'}
        related_object: {type: string, const: customer}
        status: {type: string, const: DONE}
        data_json: {$ref: '#/components/schemas/DeletedData'}
        object: {type: string, const: pernament_deletion}
    DeletedData:
      description: 'DeletedData counts what was deleted. Orders and events stay, with an id that means nobody.'
      type: object
      required: [events, customer_events, daily_events, segments, orders, order_events, customer]
      properties:
        events: {type: integer}
        customer_events: {type: integer}
        daily_events: {type: integer}
        segments: {type: integer}
        orders: {type: integer}
        order_events: {type: integer}
        customer: {type: integer}
    Consents:
      description: 'Consents is what customers can agree to.'
      type: object
      required: [groups, consents]
      properties:
        groups:
          type: object
          description: 'Always empty.'
          required: [object, data_ref, data, total, has_more]
          properties:
            object: {type: string, const: list}
            data_ref: {type: string, const: data}
            data: {type: array, maxItems: 0}
            total: {type: integer, const: 0}
            has_more: {type: boolean, const: false}
        consents:
          type: object
          required: [object, data_ref, data, total, has_more]
          properties:
            object: {type: string, const: list}
            data_ref: {type: string, const: data}
            data: {type: array, items: {$ref: '#/components/schemas/Consent'}}
            total: {type: integer, minimum: 0}
            has_more: {type: boolean, const: false}
    Consent:
      description: 'Consent is something that a customer can agree to.'
      type: object
      required: [id, name, description, category, created_at, object]
      properties:
        id: {type: string, description: 'The name of the member of the metadata of the customer.'}
        name: {type: string}
        description: {type: string, description: 'Always empty.'}
        category: {type: string, description: 'Always empty.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: consent}
        display_name: {type: string, description: 'What a customer reads, in a language of Accept-Language.'}
    CustomEventPerson:
      description: 'CustomEventPerson names the customer of an event.'
      type: object
      required: [id, object]
      properties:
        id: {type: string}
        source_id: {type: string}
        object: {type: string, const: customer}
    OrderRedemption:
      description: 'A redemption as its order lists it.'
      type: object
      required: [date, related_object_id, related_object_type]
      properties:
        date: {type: string, format: date-time}
        rollback_id: {type: string}
        rollback_date: {type: string, format: date-time}
        related_object_type: {type: string}
        related_object_id: {type: string}
        stacked: {type: array, items: {type: string}, description: 'The redemptions of the single codes.'}
        rollback_stacked: {type: array, items: {type: string}, description: 'Their rollbacks.'}
    OrderItemCalculated:
      description: 'OrderItemCalculated is a line as discounts left it: subtotal_amount is amount less the line''s discounts.'
      type: object
      required: [object]
      properties:
        source_id: {type: string, maxLength: 255}
        product_id: {type: string, maxLength: 255}
        sku_id: {type: string, maxLength: 255}
        related_object: {type: string, enum: [product, sku]}
        quantity: {type: integer}
        initial_quantity: {type: integer}
        discount_quantity: {type: integer}
        price: {type: integer}
        amount: {type: integer}
        initial_amount: {type: integer}
        discount_amount: {type: integer}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
        returned_quantity: {type: integer, description: 'An addition to the Voucherify API. How many of quantity came back. Where an order is changed, a line that says it is for the others.'}
        metadata: {type: object}
        applied_discount_amount: {type: integer}
        total_applied_discount_amount: {type: integer}
        subtotal_amount: {type: integer}
        object: {type: string, const: order_item}
        applied_payment_amount: {type: integer, minimum: 1, description: 'An addition to the Voucherify API. The part of total_applied_discount_amount that gift cards and points have paid, which lowers no tax. Absent is 0.'}
    Rollback:
      description: 'Rollback is the return of a redemption, whole or in part. It is the answer of POST /v1/redemptions/{id}/rollback and an entry of redemption lists.'
      type: object
      required: [channel, customer, customer_id, date, id, metadata, object, order, reason, redemption, related_object_id, related_object_type, result, status, tracking_id]
      properties:
        id: {type: string}
        object: {type: string, const: redemption_rollback}
        date: {type: string, format: date-time}
        customer_id: {type: [string, 'null']}
        tracking_id: {type: [string, 'null']}
        metadata: {type: object}
        amount: {type: integer, description: 'What this rollback gave back to a card, in minor units or points, and where goods came back how much smaller the discount became.'}
        redemption: {type: string, description: 'The id of what was rolled back.'}
        reason: {type: string, description: 'Empty where none was given.'}
        result: {type: string, enum: [SUCCESS, FAILURE]}
        status: {type: string, enum: [SUCCEEDED, FAILED]}
        order: {oneOf: [{$ref: '#/components/schemas/OrderCalculated'}, {type: 'null'}]}
        channel: {$ref: '#/components/schemas/Channel'}
        customer: {oneOf: [{$ref: '#/components/schemas/SimpleCustomer'}, {type: 'null'}]}
        related_object_type: {type: string, enum: [voucher, promotion_tier, redemption]}
        related_object_id: {type: string}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        voucher: {$ref: '#/components/schemas/Voucher'}
        promotion_tier: {$ref: '#/components/schemas/PromotionTier', description: 'Instead of a voucher, where no code was needed.'}
        notice: {type: string, description: 'An addition to the Voucherify API. Why what came back to a card cannot be spent as the card is now.'}
        rest_discount_amount: {type: integer, description: 'An addition to the Voucherify API. What was left of a discount, of which a part had come back with goods before.'}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean}
        branch_id: {type: string, description: 'An addition to the Voucherify API. Where it was done.'}
        till_id: {type: string}
        debts: {type: array, items: {$ref: '#/components/schemas/Debt'}, description: 'An addition to the Voucherify API. Debts for spent points and rewards that the request reverses, as of the response. Absent when the object is read later.'}
    RollbacksResponse:
      description: 'RollbacksResponse is the answer of POST /v1/redemptions/{id}/rollbacks.'
      type: object
      required: [rollbacks]
      properties:
        rollbacks: {type: array, items: {$ref: '#/components/schemas/Rollback'}}
        parent_rollback: {$ref: '#/components/schemas/Rollback', description: 'That of the redemption which stands for a stack. A redemption of one code has none.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
    ReturnRequest:
      description: 'ReturnRequest is the body of POST /v1/redemptions/{id}/returns: what comes back of an order whose codes were redeemed.'
      type: object
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ReturnItem'}}
        rest: {type: boolean, description: 'What no line names is refunded too: shipping, fees.'}
        policy: {type: string, enum: [KEEP, RECOMPUTE], description: 'KEEP, the default, refunds what was paid for the units. RECOMPUTE refunds what was paid, less what the units that the customer keeps would have cost with the same codes.'}
        reason: {type: string}
        tracking_id: {type: string, maxLength: 255}
        metadata: {type: object}
        dry: {type: boolean, description: 'The answer is what would happen, and nothing does.'}
    ReturnItem:
      description: 'ReturnItem names a line of the order, by as much as is needed to tell it from others.'
      type: object
      properties:
        source_id: {type: string, maxLength: 255}
        product_id: {type: string, maxLength: 255}
        sku_id: {type: string, maxLength: 255}
        line: {type: integer, minimum: 0, description: 'Its place in order.items of the redemption, from 0.'}
        quantity: {type: integer, minimum: 1, description: 'Units that come back; 1 when absent.'}
    Return:
      description: 'Return is what a part of an order gave back. All returns of an order together are what was paid, once everything came back.'
      type: object
      required: [amount, customer_id, date, id, items, metadata, object, policy, reason, redemption, redemptions, refundable_amount, rest_amount, tracking_id]
      properties:
        id: {type: string}
        object: {type: string, const: return}
        date: {type: string, format: date-time}
        redemption: {type: string, description: 'The redemption of the order.'}
        policy: {type: string, enum: [KEEP, RECOMPUTE]}
        currency: {type: string}
        amount: {type: integer, description: 'What the customer gets back beside the credits of gift cards, in minor units: the sum of items and rest_amount.'}
        items: {type: array, items: {$ref: '#/components/schemas/ReturnedItem'}}
        rest_amount: {type: integer, description: 'Of amount, what no line names.'}
        redemptions: {type: array, items: {$ref: '#/components/schemas/ReturnedUse'}, description: 'Those that gave something back: credits, which are on their cards again, or a part of their discount.'}
        refundable_amount: {type: integer, description: 'What the customer paid and no return has refunded yet.'}
        spent_of_cards: {type: integer, description: 'What their holders have spent of the sold gift cards that come back. amount does not leave it out. Only the answer to the return has it.'}
        customer_id: {type: [string, 'null']}
        reason: {type: [string, 'null']}
        tracking_id: {type: [string, 'null']}
        metadata: {type: object}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean}
        dry: {type: boolean, description: 'Nothing of this happened, and there is no id.'}
        branch_id: {type: string, description: 'An addition to the Voucherify API. Where it was done.'}
        till_id: {type: string}
        notices: {type: array, items: {type: string}, description: 'An addition to the Voucherify API. Warnings about the request, such as a limiting field that was ignored.'}
        debts: {type: array, items: {$ref: '#/components/schemas/Debt'}, description: 'An addition to the Voucherify API. Debts for spent points and rewards that the request reverses, as of the response. Absent when the object is read later.'}
    ReturnedItem:
      description: 'ReturnedItem is a line of which units came back, or whose price was refunded in part.'
      type: object
      required: [amount, left_quantity, line, quantity]
      properties:
        line: {type: integer, description: 'Its place in order.items of the redemption, from 0.'}
        source_id: {type: string}
        product_id: {type: string}
        sku_id: {type: string}
        quantity: {type: integer, description: 'Units that came back now.'}
        left_quantity: {type: integer, description: 'Units that the customer still has.'}
        amount: {type: integer}
    ReturnedUse:
      description: 'ReturnedUse is what one code of the order gave back. It stays used.'
      type: object
      required: [redemption, rollback]
      properties:
        redemption: {type: string}
        rollback: {type: string, description: 'The entry by which lists show it.'}
        voucher_id: {type: string}
        code: {type: string}
        promotion_tier_id: {type: string, description: 'Instead of a voucher.'}
        discount_amount: {type: integer, description: 'How much smaller the discount became.'}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        notice: {type: string, description: 'Why what came back to a card cannot be spent as the card is now.'}
    ValidationResponse:
      description: 'ValidationResponse is the answer of POST /v1/validations: HTTP 200 also when valid is false; then the refusal stands in the redeemable''s result.'
      type: object
      required: [redeemables, stacking_rules, valid]
      properties:
        valid: {type: boolean}
        redeemables: {type: array, items: {$ref: '#/components/schemas/RedeemableResult'}}
        inapplicable_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'What is refused; in the mode ALL only with the defaults of Voucherify. In the mode PARTIAL redeemables has only what applies, or all if nothing does.'}
        skipped_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'What is skipped; with ALL redeemables has it, too.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        tracking_id: {type: string}
        session: {$ref: '#/components/schemas/SessionGranted'}
        as_of: {type: string, format: date-time, description: 'An addition to the Voucherify API. The instant for which the answer holds.'}
        stacking_rules: {$ref: '#/components/schemas/StackingRules'}
    DiscountTargets:
      description: 'DiscountTargets is a list of products, SKUs and collections.'
      type: object
      required: [data, data_ref, object, total]
      properties:
        data: {type: array, items: {$ref: '#/components/schemas/DiscountTarget'}}
        total: {type: integer}
        data_ref: {type: string, const: data}
        object: {type: string, const: list}
    RedeemableResult:
      description: 'RedeemableResult is the verdict on one redeemable.'
      type: object
      required: [id, object, result, status]
      properties:
        status: {type: string, enum: [APPLICABLE, INAPPLICABLE, SKIPPED], description: 'INAPPLICABLE: refused, and result.error says why. SKIPPED: never tried, and result.details says why.'}
        id: {type: string}
        object: {type: string}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        notice: {type: string, description: 'An addition to the Voucherify API. Why the redeemable is valid, and does nothing for this order yet.'}
        result: {$ref: '#/components/schemas/ResultDetails'}
        applicable_to: {$ref: '#/components/schemas/DiscountTargets', description: 'The lines that a discount is for; empty means any. There where the redeemable is applicable.'}
        inapplicable_to: {$ref: '#/components/schemas/DiscountTargets'}
        voucher: {$ref: '#/components/schemas/Voucher'}
        metadata: {type: object}
    ResultDetails:
      description: 'ResultDetails is what the redeemable would give, or why it gives nothing.'
      type: object
      properties:
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/GiftOffer'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        error: {$ref: '#/components/schemas/Error'}
        details: {$ref: '#/components/schemas/ResultReason'}
    ResultReason:
      description: 'Why a redeemable is not applied: the key of the error, or for one that was skipped applicable_redeemables_limit_exceeded, applicable_redeemables_per_category_limit_exceeded, applicable_exclusive_redeemables_limit_exceeded, applicable_exclusive_redeemables_per_category_limit_exceeded, exclusion_rules_not_met, no_effect or preceding_validation_failed.'
      type: object
      required: [key, message]
      properties:
        key: {type: string}
        message: {type: string}
        shopper_message: {type: string, description: 'An addition to the Voucherify API. Why the code is not applied, for a shopper, in a language of Accept-Language. A request without that header gets none.'}
    GiftOffer:
      description: 'GiftOffer is how much of a gift card would be taken, and what it holds.'
      type: object
      required: [credits]
      properties:
        credits: {type: integer}
        balance: {type: integer}
        locked_balance: {type: integer, description: 'An addition to the Voucherify API. What sessions have reserved of balance.'}
    StackingRules:
      description: 'StackingRules say how several redeemables combine. What is above a limit of those that are applied is skipped. Categories are named as vouchers and campaigns name them.'
      type: object
      required: [applicable_exclusive_redeemables_limit, applicable_exclusive_redeemables_per_category_limit, applicable_redeemables_category_limits, no_effect_redeem_anyway_categories, no_effect_skip_categories, redeemables_no_effect_rule, redeemables_products_application_mode, redeemables_rollback_order_mode, applicable_redeemables_limit, applicable_redeemables_per_category_limit, exclusive_categories, joint_categories, redeemables_application_mode, redeemables_limit, redeemables_sorting_rule]
      properties:
        redeemables_limit: {type: integer}
        applicable_redeemables_limit: {type: integer}
        applicable_redeemables_per_category_limit: {type: integer}
        applicable_exclusive_redeemables_limit: {type: integer}
        applicable_exclusive_redeemables_per_category_limit: {type: integer}
        exclusive_categories: {type: array, items: {type: string}}
        joint_categories: {type: array, items: {type: string}}
        redeemables_application_mode: {type: string, enum: [ALL, PARTIAL]}
        redeemables_sorting_rule: {type: string, enum: [CATEGORY_HIERARCHY, REQUESTED_ORDER]}
        applicable_redeemables_category_limits: {type: object, additionalProperties: {type: integer}, description: 'Always empty.'}
        redeemables_no_effect_rule: {type: string, enum: [REDEEM_ANYWAY, SKIP], description: 'Whether a discount or gift card that takes nothing off an order with an amount is used up, or left out.'}
        gift_cards: {type: string, enum: [LAST, REQUESTED_ORDER], description: 'An addition to the Voucherify API. When gift cards pay: LAST is after all discounts, wherever the request names them. Absent is REQUESTED_ORDER.'}
        no_effect_skip_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        no_effect_redeem_anyway_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        redeemables_products_application_mode: {type: string, enum: [STACK], description: 'Several discounts may apply to one product.'}
        redeemables_rollback_order_mode: {type: string, enum: [WITH_ORDER], description: 'After a rollback the order costs again what was taken off.'}
        category_hierarchy: {type: array, items: {type: string}, description: 'An addition to the Voucherify API. The categories in the order in which CATEGORY_HIERARCHY applies them.'}
    ManagedProject:
      description: 'ManagedProject is a project as clients of Voucherify manage it.'
      type: object
      required: [defaults, id, name, timezone, currency, case_sensitive_codes, client_trusted_domains, client_redeem_enabled, client_publish_enabled, client_create_customer_enabled, client_loyalty_events_enabled, created_at]
      properties:
        defaults: {type: string, enum: [scrip, voucherify], description: 'Ours: whose defaults hold where a request says nothing.'}
        id: {type: string}
        name: {type: string}
        timezone: {type: string, description: 'An IANA name.'}
        currency: {type: string, description: 'ISO 4217, fixed when the project is made.'}
        case_sensitive_codes: {type: boolean, description: 'Fixed when the project is made.'}
        client_trusted_domains: {type: array, items: {type: string}, description: 'The sites whose pages may use public keys.'}
        client_redeem_enabled: {type: boolean}
        client_publish_enabled: {type: boolean}
        client_create_customer_enabled: {type: boolean}
        client_loyalty_events_enabled: {type: boolean}
        created_at: {type: string, format: date-time}
        server_side_key: {$ref: '#/components/schemas/KeyPair'}
    KeyPair:
      description: 'KeyPair is what a program sends with each request.'
      type: object
      required: [app_id, app_token]
      properties:
        app_id: {type: string}
        app_token: {type: string}
    ManagedProjectPut:
      description: 'ManagedProjectPut makes a project, or changes what it has.'
      type: object
      properties:
        name: {type: string, maxLength: 255, description: 'A new project needs one. The project default keeps its name.'}
        defaults: {type: string, enum: [scrip, voucherify], description: 'Ours. A new project without it has those of the first project.'}
        timezone: {type: string, description: 'An IANA name.'}
        currency: {type: string, description: 'ISO 4217, fixed when the project is made.'}
        case_sensitive_codes: {type: boolean, description: 'Fixed when the project is made.'}
        client_trusted_domains: {type: array, items: {type: string}, description: 'The sites whose pages may use public keys.'}
        client_redeem_enabled: {type: boolean}
        client_publish_enabled: {type: boolean}
        client_create_customer_enabled: {type: boolean}
        client_loyalty_events_enabled: {type: boolean}
    ManagedUser:
      description: 'ManagedUser is a member of the team as clients of Voucherify manage it.'
      type: object
      required: [id, login, email, first_name, last_name, projects, is_owner]
      properties:
        id: {type: string}
        login: {type: string}
        email: {type: string}
        first_name: {type: string}
        last_name: {type: string}
        projects: {type: object, additionalProperties: {type: string}, description: 'The role in each project, by the id of the project.'}
        is_owner: {type: boolean}
    ManagedUserInvite:
      description: 'ManagedUserInvite is the body of POST /management/v1/projects/users/invite.'
      type: object
      required: [email, projects]
      properties:
        email: {type: string}
        first_name: {type: string}
        last_name: {type: string}
        projects: {type: object, additionalProperties: {type: string}, description: 'The role for each id of a project. All have to be the same.'}
    ManagedUserPut:
      description: 'ManagedUserPut changes the role of a member.'
      type: object
      required: [role]
      properties:
        role: {type: string, description: 'As owner, admin, marketer, support, finance, analyst, till or auditor.'}
    ManagedStacking:
      description: 'ManagedStacking is how the codes of a project combine.'
      type: object
      required: [id, created_at, applicable_exclusive_redeemables_limit, applicable_exclusive_redeemables_per_category_limit, applicable_redeemables_category_limits, no_effect_redeem_anyway_categories, no_effect_skip_categories, redeemables_no_effect_rule, redeemables_products_application_mode, redeemables_rollback_order_mode, applicable_redeemables_limit, applicable_redeemables_per_category_limit, exclusive_categories, joint_categories, redeemables_application_mode, redeemables_limit, redeemables_sorting_rule]
      properties:
        id: {type: string}
        redeemables_limit: {type: integer}
        applicable_redeemables_limit: {type: integer}
        applicable_redeemables_per_category_limit: {type: integer}
        applicable_exclusive_redeemables_limit: {type: integer}
        applicable_exclusive_redeemables_per_category_limit: {type: integer}
        exclusive_categories: {type: array, items: {type: string}}
        joint_categories: {type: array, items: {type: string}}
        redeemables_application_mode: {type: string, enum: [ALL, PARTIAL]}
        redeemables_sorting_rule: {type: string, enum: [CATEGORY_HIERARCHY, REQUESTED_ORDER]}
        applicable_redeemables_category_limits: {type: object, additionalProperties: {type: integer}, description: 'Always empty.'}
        redeemables_no_effect_rule: {type: string, enum: [REDEEM_ANYWAY, SKIP], description: 'Whether a discount or gift card that takes nothing off an order with an amount is used up, or left out.'}
        gift_cards: {type: string, enum: [LAST, REQUESTED_ORDER], description: 'An addition to the Voucherify API. When gift cards pay: LAST is after all discounts, wherever the request names them. Absent is REQUESTED_ORDER.'}
        no_effect_skip_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        no_effect_redeem_anyway_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        redeemables_products_application_mode: {type: string, enum: [STACK], description: 'Several discounts may apply to one product.'}
        redeemables_rollback_order_mode: {type: string, enum: [WITH_ORDER], description: 'After a rollback the order costs again what was taken off.'}
        category_hierarchy: {type: array, items: {type: string}, description: 'An addition to the Voucherify API. The categories in the order in which CATEGORY_HIERARCHY applies them.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    ManagedProjectList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ManagedProject'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    ManagedUserList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ManagedUser'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    ManagedStackingList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ManagedStacking'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    StackingRulesUpdate:
      description: 'StackingRulesUpdate changes the rules that it names; null makes one what it is by default.'
      type: object
      properties:
        redeemables_limit: {type: [integer, 'null'], minimum: 1, maximum: 30}
        applicable_redeemables_limit: {type: [integer, 'null'], minimum: 1, maximum: 30}
        applicable_redeemables_per_category_limit: {type: [integer, 'null'], minimum: 1, maximum: 30}
        applicable_exclusive_redeemables_limit: {type: [integer, 'null'], minimum: 1, maximum: 30}
        applicable_exclusive_redeemables_per_category_limit: {type: [integer, 'null'], minimum: 1, maximum: 30}
        exclusive_categories: {type: [array, 'null'], items: {type: string}}
        joint_categories: {type: [array, 'null'], items: {type: string}}
        redeemables_application_mode: {type: [string, 'null'], enum: [ALL, PARTIAL, null]}
        redeemables_sorting_rule: {type: [string, 'null'], enum: [CATEGORY_HIERARCHY, REQUESTED_ORDER, null]}
        category_hierarchy: {type: [array, 'null'], items: {type: string}}
        redeemables_no_effect_rule: {type: [string, 'null'], enum: [REDEEM_ANYWAY, SKIP, null]}
        gift_cards: {type: [string, 'null'], enum: [LAST, REQUESTED_ORDER, null], description: 'An addition to the Voucherify API.'}
        redeemables_products_application_mode: {type: string, enum: [STACK]}
        redeemables_rollback_order_mode: {type: string, enum: [WITH_ORDER]}
    VoucherValidation:
      description: 'VoucherValidation is the answer of the older POST /v1/vouchers/{code}/validate.'
      type: object
      required: [code, tracking_id, valid]
      properties:
        valid: {type: boolean}
        code: {type: string}
        campaign: {type: string}
        campaign_id: {type: string}
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        applicable_to: {$ref: '#/components/schemas/DiscountTargets', description: 'The lines that a discount is for; empty means any. There where the redeemable is applicable.'}
        inapplicable_to: {$ref: '#/components/schemas/DiscountTargets'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        tracking_id: {type: [string, 'null']}
        session: {$ref: '#/components/schemas/SessionGranted'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        metadata: {type: object}
        reason: {type: string, description: 'There when valid is false.'}
        error: {$ref: '#/components/schemas/Error'}
    BatchResponse:
      description: 'BatchResponse is the answer of POST /v1/redemptions/batch: one result for each item, in order.'
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/BatchResult'}}
    BatchResult:
      description: 'BatchResult is the status that the item would have had alone, and either the redemption or the error.'
      type: object
      required: [status]
      properties:
        status: {type: integer}
        redemption: {$ref: '#/components/schemas/Redemption'}
        error: {$ref: '#/components/schemas/Error'}
    Discount:
      description: 'Discount is what a voucher takes off. Which fields belong to which type and effect is checked where campaigns and vouchers are made; here they are only read. In an update of a discount of the same type, fields that are absent stay, and null clears a limit, a list or buy. An effect on items takes off the lines, each by itself: APPLY_TO_ITEMS and APPLY_TO_EVERY amount_off or percent_off of every line, or the price fixed_amount for a unit; APPLY_TO_CHEAPEST and APPLY_TO_MOST_EXPENSIVE the same of the lines with that price; and for AMOUNT, APPLY_TO_ITEMS_BY_QUANTITY amount_off of every unit, APPLY_TO_ITEMS_PROPORTIONALLY and APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY amount_off once, split by what the lines cost or by their units.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [AMOUNT, PERCENT, FIXED, UNIT]}
        effect: {type: string, enum: [APPLY_TO_ORDER, APPLY_TO_ITEMS, APPLY_TO_ITEMS_PROPORTIONALLY, APPLY_TO_ITEMS_BY_QUANTITY, APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY, APPLY_TO_EVERY, APPLY_TO_CHEAPEST, APPLY_TO_MOST_EXPENSIVE, ADD_MISSING_ITEMS, ADD_NEW_ITEMS, ADD_MANY_ITEMS]}
        amount_off: {type: integer, minimum: 0}
        percent_off: {type: number, minimum: 0, multipleOf: 0.01}
        amount_limit: {type: [integer, 'null'], minimum: 0, description: 'The cap of a PERCENT discount. With an effect on items it caps each product separately (each line before evaluation 3); aggregated_amount_limit caps their sum.'}
        fixed_amount: {type: integer, minimum: 0}
        aggregated_amount_limit: {type: [integer, 'null'], minimum: 0, description: 'The most that AMOUNT or PERCENT take off all lines together. The lines share it in proportion to their discounts. With evaluation 1 the first lines use it up.'}
        unit_off: {type: integer, minimum: 0}
        unit_type: {type: string}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
        units: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/DiscountUnits'}, description: 'With ADD_MANY_ITEMS, in place of the four above.'}
        aggregated_quantity_limit: {type: [integer, 'null'], minimum: 0, description: 'An addition to the Voucherify API. How many units of all lines an effect on items discounts at most.'}
        applicable_to: {type: [array, 'null'], items: {$ref: '#/components/schemas/DiscountTarget'}, description: 'An addition to the Voucherify API. The products and SKUs whose lines an effect on items discounts; absent means all. An order without any of them is refused with order_rules_violated.'}
        buy: {oneOf: [{$ref: '#/components/schemas/DiscountBuy'}, {type: 'null'}]}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'That of the amounts; without one it is the project''s. An order in a currency that the discount has no amount in is refused with currency_mismatch. PERCENT without a limit is for every currency, and has none.'}
        amounts: {type: [array, 'null'], maxItems: 16, items: {$ref: '#/components/schemas/DiscountAmounts'}, description: 'An addition to the Voucherify API. The same discount for orders in other currencies than currency.'}
        evaluation: {type: integer, minimum: 1, description: 'An addition to the Voucherify API. The version of the pricing rules. 1: the discount and its minimum amounts cover the whole order, including shipping and free items. 2: they cover purchased goods only. 3: in addition, free shipping covers every parcel, the lines of one product share a per-line amount or cap, and units discounted to zero do not count toward a minimum amount. A new discount without it gets that of the project. In an answer absent is 1.'}
    DiscountAmounts:
      description: 'An addition to the Voucherify API. DiscountAmounts are the amounts of a discount in one more currency: the same ones that the discount has.'
      type: object
      required: [currency]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$'}
        amount_off: {type: integer, minimum: 0}
        fixed_amount: {type: integer, minimum: 0}
        amount_limit: {type: integer, minimum: 0}
        aggregated_amount_limit: {type: integer, minimum: 0}
    DiscountUnits:
      description: 'DiscountUnits are free units of one product of several.'
      type: object
      properties:
        unit_off: {type: integer, minimum: 0}
        unit_type: {type: string}
        effect: {type: string, enum: [ADD_MISSING_ITEMS, ADD_NEW_ITEMS], default: ADD_MISSING_ITEMS}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
    DiscountTarget:
      description: 'An addition to the Voucherify API. DiscountTarget names a product or a SKU by its id or the shop''s, or a collection of them by its id or name.'
      type: object
      properties:
        object: {type: string, enum: [product, sku, products_collection], default: product}
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255}
        effect: {type: string, description: 'In the answer of a validation alone, such as APPLY_TO_EVERY.'}
        order_item_indices: {type: array, items: {type: integer}, description: 'In the answer of a validation alone: the lines of its order, from 0, that got a share of the discount, or that are excluded from it.'}
    DiscountBuy:
      description: 'An addition to the Voucherify API. DiscountBuy is what an order must have for the discount to apply, or it is refused with order_rules_violated. Buy two, get one: type UNIT, unit_off 1, and here quantity 2. A free unit does not count as bought, whether its price is zero or an earlier discount made it free.'
      type: object
      properties:
        quantity: {type: integer, minimum: 0, description: 'Units that must be bought. With type UNIT the free ones come on top. An effect on items counts those that it makes free, too: buy three, and the fourth is free, is 4.'}
        repeat: {type: integer, minimum: 0, default: 1, description: 'For how many such purchases in one order free units are given, or, from evaluation 2 on, the units of aggregated_quantity_limit are discounted.'}
        of: {type: [array, 'null'], items: {$ref: '#/components/schemas/DiscountTarget'}, description: 'What counts as bought; absent means every product.'}
    Gift:
      description: 'Gift is a gift card''s money. balance is what is left of amount after all changes; in a create only amount counts.'
      type: object
      properties:
        amount: {type: integer, minimum: 0}
        subtracted_amount: {type: integer, description: 'The sum of what redemptions took and rollbacks did not give back.'}
        balance: {type: integer, minimum: 0}
        locked_balance: {type: integer, description: 'An addition to the Voucherify API. What sessions have reserved of balance. The rest is free.'}
        effect: {type: string, enum: [APPLY_TO_ORDER, APPLY_TO_ITEMS]}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An addition to the Voucherify API. ISO 4217; absent in a create means the project''s.'}
        origin: {type: string, enum: [SOLD, GIVEN_AWAY, GOODWILL, BROUGHT_ALONG], description: 'An addition to the Voucherify API. Where the money came from; absent means that it was sold with the card. GET /v1/liability is split by it.'}
        debt: {type: integer, description: 'An addition to the Voucherify API. Value that was spent and then reversed. Later credits repay it before they can be spent. Absent without debt, and ignored in requests.'}
    LoyaltyCard:
      description: 'LoyaltyCard is what a loyalty card has, in points, which are no money. Of a redemption, a rollback or a verdict, points are what it moves.'
      type: object
      properties:
        points: {type: integer, minimum: 0, description: 'All that the card was given, less what was taken off by hand; in a create only they count.'}
        balance: {type: integer, minimum: 0, description: 'What is left of them.'}
        locked_balance: {type: integer, description: 'An addition to the Voucherify API. What sessions have reserved of balance. The rest is free.'}
        next_expiration_date: {type: string, description: 'The last day of the points that end next, in the time zone of the program. Absent: none of them end.'}
        next_expiration_points: {type: integer, description: 'How many these are.'}
        pending_points: {type: integer, description: 'How many are to come.'}
        expired_points: {type: integer, description: 'In a rollback: how many of the points had ended before they came back.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'Of a program: when the points of its members end.'}
        debt: {type: integer, description: 'An addition to the Voucherify API. Value that was spent and then reversed. Later credits repay it before they can be spent. Absent without debt, and ignored in requests.'}
    PointsExpiration:
      description: 'PointsExpiration says when points end: some months after the day on which they came, or on a day of the year. They can be spent on that day.'
      type: [object, 'null']
      properties:
        period_type: {type: string, enum: [MONTH, FIXED_DAY_OF_YEAR]}
        period_value: {type: integer, description: 'The number of months, from 1 to 1200.'}
        rounding_type: {type: string, enum: [END_OF_MONTH, END_OF_QUARTER, END_OF_HALF_YEAR, END_OF_YEAR, PARTICULAR_MONTH], description: 'Moves the day on to the end of its month, quarter, half or year, or of the next month that rounding_value names.'}
        rounding_value: {type: integer, description: 'From 1 to 12.'}
        fixed_month: {type: integer, description: 'From 1 to 12.'}
        fixed_day: {type: integer, description: 'From 1 to 31.'}
    PendingPoints:
      description: 'PendingPoints were earned by an order, and come to the card later.'
      type: object
      required: [activates_at, campaign_id, comes_at, customer_id, details, id, object, order_id, points, voucher_id]
      properties:
        id: {type: string}
        voucher_id: {type: string}
        campaign_id: {type: [string, 'null']}
        customer_id: {type: [string, 'null']}
        order_id: {type: [string, 'null']}
        points: {type: integer}
        activates_at: {type: string, format: date, description: 'The day on which they come, in the time zone of the program.'}
        comes_at: {type: string, format: date-time, description: 'An addition to the Voucherify API. The instant at which they do.'}
        details: {$ref: '#/components/schemas/PendingDetails'}
        object: {type: string, const: pending_points}
    PendingDetails:
      description: 'PendingDetails say where PendingPoints come from.'
      type: object
      properties:
        order: {$ref: '#/components/schemas/OrderRef'}
        earning_rule: {$ref: '#/components/schemas/IDRef'}
    PendingChange:
      description: 'PendingChange is the body of POST /v1/loyalties/members/{id}/pending-points/{id}/balance.'
      type: object
      required: [points]
      properties:
        points: {type: integer, description: 'Negative to take some.'}
    PendingPeriod:
      description: 'PendingPeriod says for how many days points are pending.'
      type: [object, 'null']
      properties:
        period_type: {type: string, enum: [DAY]}
        period_value: {type: integer, minimum: 1, maximum: 90}
    PendingPointsList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/PendingPoints'}}
        total: {type: integer}
        total_is_estimate: {type: boolean}
        has_more: {type: boolean}
        next_cursor: {type: string}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page.'}
        as_of: {type: string, format: date-time}
    PointsBucket:
      description: 'PointsBucket is how many points of a card end at a time.'
      type: object
      required: [bucket, campaign_id, ends_at, expires_at, id, object, status, voucher_id]
      properties:
        id: {type: string}
        voucher_id: {type: string}
        campaign_id: {type: [string, 'null']}
        bucket: {$ref: '#/components/schemas/BucketPoints'}
        status: {type: string, enum: [ACTIVE, EXPIRED]}
        expires_at: {type: string, format: date, description: 'The last day on which the points can be spent, in the time zone of the program.'}
        ends_at: {type: string, format: date-time, description: 'An addition to the Voucherify API. The instant at which they are gone.'}
        object: {type: string, const: loyalty_points_bucket}
    BucketPoints:
      description: 'BucketPoints are those of a PointsBucket.'
      type: object
      required: [total_points]
      properties:
        total_points: {type: integer}
    PointsBucketList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/PointsBucket'}}
        total: {type: integer}
        total_is_estimate: {type: boolean}
        has_more: {type: boolean}
        next_cursor: {type: string}
        as_of: {type: string, format: date-time}
    Voucher:
      description: 'Voucher is a code and what it gives, as every answer shows it.'
      type: object
      required: [active, code, created_at, id, is_referral_code, metadata, object, type]
      properties:
        id: {type: string}
        code: {type: string}
        campaign: {type: string}
        campaign_id: {type: string}
        category: {type: string}
        category_id: {type: string, description: 'The id of the category, where there is one of that name.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}, description: 'The one of category_id, or none. Not in the voucher of a redemption.'}
        type: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time, description: 'The first instant at which the code is expired.'}
        active: {type: boolean}
        additional_info: {type: string}
        metadata: {type: object}
        is_referral_code: {type: boolean}
        holder_id: {type: string}
        holder: {$ref: '#/components/schemas/Person', description: 'An addition to the Voucherify API. The holder by a name that other servers know, too. It is there where codes are what was asked for.'}
        referrer_id: {type: string, description: 'Who has a referral code.'}
        holder_only: {type: boolean, description: 'An addition to the Voucherify API. Only the holder may redeem, and without one nobody.'}
        has_pin: {type: boolean, description: 'An addition to the Voucherify API. The code has a PIN.'}
        pin: {type: string, description: 'An addition to the Voucherify API. In the answer that draws the PIN, and in no other.'}
        pin_wait_until: {type: string, format: date-time, description: 'An addition to the Voucherify API. After wrong PINs the card takes none until then. There where a voucher is what was asked for.'}
        deleted: {type: boolean, description: 'An addition to the Voucherify API. The code is gone and its redemptions remain.'}
        assets: {$ref: '#/components/schemas/VoucherAssets'}
        publish: {$ref: '#/components/schemas/PublishSummary'}
        redemption: {$ref: '#/components/schemas/RedemptionSummary'}
        validation_rules_assignments: {$ref: '#/components/schemas/Assignments'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: voucher}
        notices: {type: array, items: {type: string}, description: 'An addition to the Voucherify API. What a change means for what was redeemed before, and what still stands against a redemption.'}
    RedemptionSummary:
      description: 'RedemptionSummary says how often a voucher may be and was redeemed.'
      type: object
      required: [object, quantity, redeemed_quantity, url]
      properties:
        object: {type: string, const: list}
        quantity: {type: [integer, 'null'], description: 'The limit; null means unlimited.'}
        redeemed_quantity: {type: integer}
        locked_quantity: {type: integer, description: 'An addition to the Voucherify API. The uses that sessions have reserved. What is left of quantity is free.'}
        redeemed_amount: {type: integer, description: 'What was taken from a gift card.'}
        redeemed_points: {type: integer, description: 'What was spent of a loyalty card.'}
        per_customer: {type: integer, description: 'An addition to the Voucherify API. The limit for one customer.'}
        redeemed_by: {type: array, items: {$ref: '#/components/schemas/UsedBy'}, description: 'An addition to the Voucherify API. Who used a code that is limited by customer, and how often. It is there where codes are what was asked for, and absent where there are more than 100.'}
        url: {type: string}
    Person:
      description: 'An addition to the Voucherify API. Person names a customer as other servers know the same one, too. A text alone is a source id.'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'Of this server.'}
        source_id: {type: string, maxLength: 255}
        email: {type: string}
        phone: {type: string}
    UsedBy:
      description: 'An addition to the Voucherify API. UsedBy is how often one customer has used a code.'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'Of this server.'}
        source_id: {type: string, maxLength: 255}
        email: {type: string}
        phone: {type: string}
        quantity: {type: integer, minimum: 0, description: 'Absent means once.'}
    VoucherAssets:
      description: 'VoucherAssets are pictures of the code for scanners. They are there where a voucher is what was asked for.'
      type: object
      required: [qr]
      properties:
        qr: {$ref: '#/components/schemas/Asset'}
        barcode: {$ref: '#/components/schemas/Asset'}
    Asset:
      description: 'Asset is a picture. Whoever knows its address sees it; with .svg instead of .png it is an SVG.'
      type: object
      required: [id, url]
      properties:
        id: {type: string}
        url: {type: string, description: 'It begins with the --public-url of the server, if it has one.'}
    PublishSummary:
      description: 'PublishSummary leads to the publications of a voucher.'
      type: object
      required: [count, object, url]
      properties:
        object: {type: string, const: list}
        count: {type: integer, description: 'How many publications there are, in the answer of GET /v1/vouchers/{code}. It is 0 in all other answers.'}
        url: {type: string}
    Assignments:
      description: 'The validation rules of a campaign, or the one that a voucher has for itself.'
      type: object
      required: [data, data_ref, object, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {type: object}, description: 'Each is a RuleAssignment.'}
        total: {type: integer}
    VoucherCreate:
      description: 'VoucherCreate is the body of POST /v1/vouchers and POST /v1/vouchers/{code}.'
      type: object
      properties:
        code: {type: string, maxLength: 1024}
        type: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}
        code_config: {$ref: '#/components/schemas/CodeConfig'}
        campaign: {type: string}
        campaign_id: {type: string, maxLength: 255}
        category: {type: string}
        category_id: {type: string, maxLength: 255, description: 'Instead of category: the id of one.'}
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        redemption: {$ref: '#/components/schemas/RedemptionLimit'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        additional_info: {type: string}
        metadata: {type: object}
        holder_id: {type: string, maxLength: 255, description: 'An addition to the Voucherify API. Only this customer, an id or a source id, may redeem.'}
        holder: {$ref: '#/components/schemas/Person', description: 'An addition to the Voucherify API. The holder by a name that other servers know, too. It counts where holder_id is absent or another server''s.'}
        holder_only: {type: boolean, description: 'An addition to the Voucherify API. Without a holder nobody may redeem.'}
        pin: {type: string, description: 'An addition to the Voucherify API. 3 to 16 digits or letters from A to Z. Whoever types the code has to give it, too.'}
        draw_pin: {type: boolean, description: 'An addition to the Voucherify API. The server draws a PIN of six digits, and the answer has it. Not in imports.'}
        has_pin: {type: boolean, description: 'What an answer says of a code. Refused without pin or draw_pin: the copy would pay without a PIN.'}
        validation_rules: {type: array, items: {type: string, maxLength: 255}, description: 'The id of a validation rule that redemptions of this code must meet, beside those of its campaign.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
    RedemptionLimit:
      description: 'RedemptionLimit is how often a code may be redeemed.'
      type: object
      properties:
        quantity: {type: [integer, 'null'], description: 'Tells null from absent: null is unlimited, absent is the default (1 for a discount code, unlimited for a card).'}
        per_customer: {type: [integer, 'null'], description: 'An addition to the Voucherify API.'}
        redeemed_quantity: {type: integer, minimum: 0, description: 'How often the code was used before, here or elsewhere.'}
        redeemed_amount: {type: integer, minimum: 0, description: 'What was spent of a gift card that says no balance.'}
        redeemed_points: {type: integer, minimum: 0, description: 'What was spent of a loyalty card that says no balance.'}
        redeemed_by: {type: array, items: {$ref: '#/components/schemas/UsedBy'}, description: 'An addition to the Voucherify API. Who used the code. One that is limited by customer needs it, or those who used it could use it again; an empty list says that nobody is known.'}
    CodeConfig:
      description: 'CodeConfig shapes generated codes. length is without prefix and postfix; pattern overrides it, and each ''#'' of it is a random character.'
      type: object
      properties:
        length: {type: integer, minimum: 0}
        charset: {type: string}
        prefix: {type: string}
        postfix: {type: string}
        suffix: {type: string, description: 'Another name of postfix, the one that the SDK''s types have.'}
        pattern: {type: string}
        check_character: {type: boolean, description: 'An addition to the Voucherify API. The last random character is computed from the others, so that a typing error is known.'}
    VoucherUpdate:
      description: 'VoucherUpdate is the body of PUT /v1/vouchers/{code}. null clears a field.'
      type: object
      properties:
        code: {type: string, maxLength: 1024}
        category: {type: [string, 'null']}
        category_id: {type: [string, 'null'], maxLength: 255, description: 'Instead of category: the id of one.'}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        active: {type: boolean}
        additional_info: {type: [string, 'null']}
        metadata: {type: [object, 'null']}
        holder_id: {type: [string, 'null'], maxLength: 255}
        holder: {$ref: '#/components/schemas/Person', description: 'An addition to the Voucherify API. The holder by a name that other servers know, too. It counts where holder_id is absent or another server''s.'}
        holder_only: {type: [boolean, 'null']}
        pin: {type: [string, 'null'], description: 'An addition to the Voucherify API. A new PIN. null takes it away.'}
        draw_pin: {type: boolean, description: 'An addition to the Voucherify API. The server draws a new PIN, and the answer has it.'}
        validation_rules: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The id of the validation rule of the code''s own; none takes it away.'}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        type: {type: string, description: 'It is fixed: it may be sent back as it was read, whole or in part, and is refused when it differs.'}
        discount: {$ref: '#/components/schemas/Discount', description: 'What the code takes off from now on.'}
        gift: {$ref: '#/components/schemas/GiftAmount', description: 'It is fixed: it may be sent back as it was read, whole or in part, and is refused when it differs.'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard', description: 'It is fixed: it may be sent back as it was read, whole or in part, and is refused when it differs.'}
        is_referral_code: {type: boolean, description: 'It is fixed: it may be sent back as it was read.'}
        referrer_id: {type: string, description: 'It is fixed: it may be sent back as it was read.'}
        validation_rules_assignments: {type: object, description: 'It may be sent back as it was read. validation_rules changes it.'}
        redemption: {$ref: '#/components/schemas/RedemptionLimitEdit', description: 'How often the code may be redeemed. A limit below what was used ends further uses.'}
        updated_at: {type: string, format: date-time, description: 'Says that the request is a copy of the voucher, and from when. One that would undo a later change of limits, discount, dates, holder or switch is refused with outdated_copy.'}
        created_at: {type: string, format: date-time, description: 'Says that the request is a copy of the voucher. Without updated_at it is one from before any change.'}
    RedemptionLimitEdit:
      description: 'RedemptionLimitEdit is what an update says of limits; null means unlimited.'
      type: object
      properties:
        quantity: {type: [integer, 'null']}
        per_customer: {type: [integer, 'null']}
    GiftAmount:
      description: 'GiftAmount is what an update says of a gift card.'
      type: object
      properties:
        amount: {type: integer, minimum: 0}
        balance: {type: integer, minimum: 0, description: 'It may be sent back as it was read. POST /v1/vouchers/{code}/balance changes it.'}
        subtracted_amount: {type: integer, description: 'It may be sent back as it was read.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An addition to the Voucherify API. ISO 4217.'}
    BalanceChange:
      description: 'BalanceChange is the body of POST /v1/vouchers/{code}/balance. amount is negative to take away, and in points for a loyalty card.'
      type: object
      required: [amount]
      properties:
        amount: {type: integer}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An addition to the Voucherify API. That of the card. Another one is refused.'}
        source_id: {type: string, maxLength: 255, description: 'Names this change of the card: a second request with it within a day is answered with the first, whatever its Idempotency-Key.'}
        reason: {type: string}
        goodwill: {type: boolean, description: 'An addition to the Voucherify API. What is added is given away, to make up for something. What support adds always is.'}
    BalanceResponse:
      description: 'BalanceResponse is its answer. total and balance are both what the card holds afterwards.'
      type: object
      required: [amount, balance, object, operation_type, related_object, total, type]
      properties:
        amount: {type: integer}
        total: {type: integer}
        balance: {type: integer}
        type: {type: string, enum: [gift_voucher, loyalty_card]}
        object: {type: string, const: balance}
        operation_type: {type: string, enum: [MANUAL, AUTOMATIC]}
        related_object: {$ref: '#/components/schemas/ObjectRef'}
        replayed: {type: boolean, description: 'An addition to the Voucherify API. This answer repeats an earlier one, and nothing was changed.'}
        notice: {type: string, description: 'An addition to the Voucherify API. Why the money cannot be spent as the card is now.'}
        debt: {type: integer, description: 'An addition to the Voucherify API. Value that was spent and then reversed. Later credits repay it before they can be spent. Absent without debt, and ignored in requests.'}
    ObjectRef:
      description: 'ObjectRef points at something by type and id.'
      type: object
      required: [id, type]
      properties:
        type: {type: string}
        id: {type: string}
    Campaign:
      description: 'Campaign is a set of codes with common terms.'
      type: object
      required: [active, auto_join, campaign_type, categories, category_id, created_at, creation_status, id, join_once, metadata, name, object, protected, type, use_voucher_metadata_schema, vouchers_count, vouchers_generation_status]
      properties:
        id: {type: string}
        loyalty_tiers_expiration: {$ref: '#/components/schemas/TiersExpiration'}
        name: {type: string}
        description: {type: string}
        campaign_type: {type: string, enum: [DISCOUNT_COUPONS, GIFT_VOUCHERS, LOYALTY_PROGRAM, PROMOTION, REFERRAL_PROGRAM]}
        type: {type: string, enum: [AUTO_UPDATE, STATIC, STANDALONE]}
        category: {type: string}
        category_id: {type: [string, 'null'], description: 'The id of the category, where there is one of that name.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}}
        auto_join: {type: boolean}
        join_once: {type: boolean}
        use_voucher_metadata_schema: {type: boolean}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        metadata: {type: object}
        promotion: {$ref: '#/components/schemas/CampaignTiers', description: 'Instead of voucher, in a campaign of the type PROMOTION.'}
        voucher: {allOf: [{$ref: '#/components/schemas/CampaignVoucher'}, {required: [code_config]}]}
        vouchers_count: {type: integer}
        codes_warning: {type: string, description: 'An addition to the Voucherify API. The codes are short for their number.'}
        protected: {type: boolean}
        creation_status: {type: string, enum: [DONE, IN_PROGRESS, FAILED, DRAFT, MODIFYING]}
        vouchers_generation_status: {type: string, enum: [DONE, IN_PROGRESS, FAILED, DRAFT, MODIFYING]}
        validation_rules_assignments: {$ref: '#/components/schemas/Assignments'}
        limits: {type: array, maxItems: 16, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'An addition to the Voucherify API. A redemption must be within all of them.'}
        time_zone: {type: string, maxLength: 64, description: 'An addition to the Voucherify API. An IANA name, by whose clocks the periods of limits are counted; absent means the project''s.'}
        session_ttl_max: {type: integer, minimum: 1, maximum: 86400, description: 'An addition to the Voucherify API. How many seconds a session lasts at most, and without a ttl of its own; absent means a quarter of an hour.'}
        public_codes: {type: boolean, description: 'An addition to the Voucherify API. The codes are no secret: public keys learn why one is refused.'}
        claimable: {type: boolean, description: 'An addition to the Voucherify API. Customers can claim a code on their own page, one each.'}
        ask_pin: {type: string, enum: [TYPED, ALWAYS, NEVER], description: 'An addition to the Voucherify API. When cards that have a PIN need it. Absent at first means TYPED: unless a server or a till says scanned.'}
        exclusive: {type: boolean, description: 'An addition to the Voucherify API. No other discount of a request applies beside one of this campaign. Gift cards and points still pay.'}
        branch_ids: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'An addition to the Voucherify API. The branches in which its codes hold, by ids or source ids; without any, everywhere.'}
        display_name: {type: string, maxLength: 100, description: 'An addition to the Voucherify API. What customers call the campaign.'}
        display_names: {type: object, additionalProperties: {type: string, maxLength: 100}, maxProperties: 24, description: 'An addition to the Voucherify API. The same by the tags of languages, as de or pt-BR. Replaced as a whole.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        activity_duration_after_publishing: {type: string, maxLength: 64, description: 'An ISO 8601 duration, as P7D: how long a code lasts after its publication.'}
        referral_program: {$ref: '#/components/schemas/ReferralProgram'}
        async_action_id: {type: string, description: 'An addition to the Voucherify API. The job that makes the codes.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: campaign}
        notices: {type: array, items: {type: string}, description: 'An addition to the Voucherify API. What a change means for what was redeemed before, and what still stands against a redemption.'}
    ValidityTimeframe:
      description: 'ValidityTimeframe opens a campaign for a while, again and again since its start.'
      type: object
      required: [duration, interval]
      properties:
        interval: {type: string, description: 'An ISO 8601 duration, as P1D.'}
        duration: {type: string, description: 'An ISO 8601 duration that is shorter than the interval, as PT1H.'}
    ValidityHours:
      description: 'ValidityHours has hours of the day, by the clocks of the campaign''s time zone.'
      type: object
      required: [daily]
      properties:
        daily: {type: array, items: {$ref: '#/components/schemas/DailyHours'}}
    DailyHours:
      description: 'DailyHours are from a time to another one of the same day.'
      type: object
      required: [expiration_time, start_time]
      properties:
        start_time: {type: string, description: 'As 09:00.'}
        expiration_time: {type: string, description: 'As 17:30; 00:00 is midnight.'}
        days_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday; absent: every day.'}
    CampaignVoucher:
      description: 'CampaignVoucher is what every code of a campaign gives.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        redemption: {$ref: '#/components/schemas/RedemptionLimit'}
        code_config: {$ref: '#/components/schemas/CodeConfig'}
        is_referral_code: {type: boolean, description: 'True in a campaign of the type REFERRAL_PROGRAM, and only there.'}
        holder_only: {type: boolean, description: 'An addition to the Voucherify API. Only the customer that a code is allocated to may redeem it.'}
        start_date: {type: string, format: date-time, description: 'The same as that of the campaign, or nothing.'}
        expiration_date: {type: string, format: date-time, description: 'The same as that of the campaign, or nothing.'}
    CampaignCreate:
      description: 'CampaignCreate is the body of POST /v1/campaigns.'
      type: object
      required: [name]
      properties:
        name: {type: string}
        loyalty_tiers_expiration: {$ref: '#/components/schemas/TiersExpiration'}
        description: {type: string}
        campaign_type: {type: string, enum: [DISCOUNT_COUPONS, GIFT_VOUCHERS, LOYALTY_PROGRAM, PROMOTION, REFERRAL_PROGRAM]}
        type: {type: string, enum: [STATIC, AUTO_UPDATE, STANDALONE]}
        category: {type: string}
        category_id: {type: string, maxLength: 255, description: 'Instead of category: the id of one.'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        vouchers_count: {type: integer, minimum: 0}
        voucher: {$ref: '#/components/schemas/CampaignVoucher'}
        promotion: {$ref: '#/components/schemas/PromotionTiers'}
        validation_rules: {type: array, items: {type: string}, description: 'The id of a validation rule that redemptions must meet. One at most; more can be assigned later.'}
        metadata: {type: object}
        limits: {type: array, maxItems: 16, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'An addition to the Voucherify API. A redemption must be within all of them.'}
        time_zone: {type: string, maxLength: 64, description: 'An addition to the Voucherify API. An IANA name, by whose clocks the periods of limits are counted; absent means the project''s.'}
        session_ttl_max: {type: integer, minimum: 1, maximum: 86400, description: 'An addition to the Voucherify API. How many seconds a session lasts at most, and without a ttl of its own; absent means a quarter of an hour.'}
        public_codes: {type: boolean, description: 'An addition to the Voucherify API. The codes are no secret: public keys learn why one is refused.'}
        claimable: {type: boolean, description: 'An addition to the Voucherify API. Customers can claim a code on their own page, one each.'}
        ask_pin: {type: string, enum: [TYPED, ALWAYS, NEVER], description: 'An addition to the Voucherify API. When cards that have a PIN need it. Absent at first means TYPED: unless a server or a till says scanned.'}
        exclusive: {type: boolean, description: 'An addition to the Voucherify API. No other discount of a request applies beside one of this campaign. Gift cards and points still pay.'}
        branch_ids: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'An addition to the Voucherify API. The branches in which its codes hold, by ids or source ids; without any, everywhere.'}
        display_name: {type: string, maxLength: 100, description: 'An addition to the Voucherify API. What customers call the campaign.'}
        display_names: {type: object, additionalProperties: {type: string, maxLength: 100}, maxProperties: 24, description: 'An addition to the Voucherify API. The same by the tags of languages, as de or pt-BR. Replaced as a whole.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        join_once: {type: boolean, description: 'A customer gets one code of the campaign, and always the same.'}
        use_voucher_metadata_schema: {type: boolean, description: 'The metadata of the campaign meet the schema of vouchers. Read with the defaults of Voucherify alone, where it is true unless it is said.'}
        auto_join: {type: boolean, description: 'Of a loyalty program: a customer who earns points and has no card gets one.'}
        referral_program: {$ref: '#/components/schemas/ReferralProgram'}
        activity_duration_after_publishing: {type: string, maxLength: 64, description: 'An ISO 8601 duration, as P7D: how long a code lasts after its publication.'}
        draft: {type: boolean, description: 'An addition to the Voucherify API. The campaign redeems in dry only, until it is enabled.'}
    CampaignUpdate:
      description: 'CampaignUpdate is the body of PUT /v1/campaigns/{id}. null clears a field.'
      type: object
      properties:
        description: {type: [string, 'null']}
        loyalty_tiers_expiration: {oneOf: [{$ref: '#/components/schemas/TiersExpiration'}, {type: 'null'}]}
        category: {type: [string, 'null']}
        category_id: {type: [string, 'null'], maxLength: 255, description: 'Instead of category: the id of one.'}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        type: {type: string, enum: [STATIC, AUTO_UPDATE, STANDALONE]}
        metadata: {type: [object, 'null']}
        limits: {type: [array, 'null'], maxItems: 16, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'An addition to the Voucherify API. Replaced as a whole.'}
        time_zone: {type: [string, 'null'], maxLength: 64}
        session_ttl_max: {type: [integer, 'null'], minimum: 1, maximum: 86400}
        public_codes: {type: [boolean, 'null']}
        claimable: {type: [boolean, 'null']}
        ask_pin: {type: string, enum: [TYPED, ALWAYS, NEVER]}
        exclusive: {type: [boolean, 'null'], description: 'An addition to the Voucherify API. No other discount of a request applies beside one of this campaign. Gift cards and points still pay.'}
        branch_ids: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'An addition to the Voucherify API. The branches in which its codes hold, by ids or source ids; without any, everywhere.'}
        display_name: {type: [string, 'null'], maxLength: 100, description: 'An addition to the Voucherify API. What customers call the campaign.'}
        display_names: {type: [object, 'null'], additionalProperties: {type: string, maxLength: 100}, maxProperties: 24, description: 'An addition to the Voucherify API. The same by the tags of languages, as de or pt-BR. Replaced as a whole.'}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        auto_join: {type: boolean}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard', description: 'It stands for that of voucher.'}
        join_once: {type: boolean}
        promotion: {type: object, description: 'The tiers of a promotion. They may be sent back as they were read; PUT /v1/promotions/tiers/{id} changes one.'}
        activity_duration_after_publishing: {type: [string, 'null'], maxLength: 64, description: 'An ISO 8601 duration, as P7D: how long a code lasts after its publication.'}
        referral_program: {$ref: '#/components/schemas/ReferralProgram', description: 'It is fixed: it may be sent back as it was read, whole or in part, and is refused when it differs.'}
        validation_rules: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The ids of all validation rules that the campaign follows from now on.'}
        name: {type: string, description: 'Only of a draft without codes. Otherwise it may be sent back as it was read, and is refused when it differs.'}
        campaign_type: {type: string, description: 'It is fixed: it may be sent back as it was read, whole or in part, and is refused when it differs.'}
        active: {type: boolean, description: 'It is fixed: it may be sent back as it was read, whole or in part, and is refused when it differs.'}
        validation_rules_assignments: {type: object, description: 'As the campaign has them. The assignments of a validation rule change them.'}
        voucher: {$ref: '#/components/schemas/CampaignVoucher', description: 'What the codes give and how often, from now on: also those that were made before, where they have no discount or limit of their own. Cards keep what they were made with.'}
        updated_at: {type: string, format: date-time, description: 'Says that the request is a copy of the campaign, and from when. One that would undo a later change of limits, discount or dates is refused with outdated_copy.'}
        created_at: {type: string, format: date-time, description: 'Says that the request is a copy of the campaign. Without updated_at it is one from before any change.'}
    PromotionTier:
      description: 'PromotionTier is an offer that applies without a code.'
      type: object
      required: [action, active, banner, campaign_id, category_id, hierarchy, id, metadata, name, object]
      properties:
        id: {type: string}
        name: {type: string}
        banner: {type: string}
        action: {$ref: '#/components/schemas/PromotionAction'}
        metadata: {type: object}
        hierarchy: {type: integer, description: 'Its place among the tiers of its campaign, 1 for the first.'}
        campaign_id: {type: string}
        campaign: {$ref: '#/components/schemas/PromotionCampaign'}
        category: {type: string}
        category_id: {type: [string, 'null'], description: 'Of the category, where there is one of that name.'}
        active: {type: boolean}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        limits: {type: array, maxItems: 6, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'An addition to the Voucherify API. They count this tier alone: per_code and per_customer_per_code.'}
        summary: {$ref: '#/components/schemas/PromotionSummary'}
        validation_rule_assignments: {$ref: '#/components/schemas/Assignments'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: promotion_tier}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}}
        notices: {type: array, items: {type: string}, description: 'An addition to the Voucherify API. Warnings about the request, such as a limiting field that was ignored.'}
    PromotionAction:
      description: 'PromotionAction is what a tier gives.'
      type: object
      properties:
        discount: {$ref: '#/components/schemas/Discount'}
    PromotionCampaign:
      description: 'PromotionCampaign is what a tier says of its campaign.'
      type: object
      required: [active, id, object]
      properties:
        id: {type: string}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        object: {type: string, const: campaign}
    PromotionSummary:
      description: 'PromotionSummary is what became of a tier since its creation.'
      type: object
      required: [redemptions]
      properties:
        redemptions: {$ref: '#/components/schemas/PromotionRedemptions'}
        orders: {$ref: '#/components/schemas/PromotionOrders'}
    PromotionRedemptions:
      description: 'PromotionRedemptions counts them without those that were rolled back.'
      type: object
      required: [total_redeemed]
      properties:
        total_redeemed: {type: integer}
    PromotionOrders:
      description: 'PromotionOrders has what the tier took off orders, in minor units.'
      type: object
      required: [total_discount_amount]
      properties:
        total_discount_amount: {type: integer}
    PromotionTierCreate:
      description: 'PromotionTierCreate is the body of POST /v1/promotions/{campaignId}/tiers.'
      type: object
      required: [action, name]
      properties:
        name: {type: string, maxLength: 255}
        banner: {type: string}
        action: {$ref: '#/components/schemas/PromotionAction'}
        metadata: {type: object}
        hierarchy: {type: integer, minimum: 1, description: 'Absent: behind all others.'}
        category: {type: string, maxLength: 255}
        category_id: {type: string, maxLength: 255, description: 'In place of category.'}
        active: {type: boolean}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        limits: {type: array, maxItems: 6, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'An addition to the Voucherify API. They count this tier alone: per_code and per_customer_per_code.'}
        validation_rules: {type: array, items: {type: string}, description: 'The id of a validation rule that redemptions of the tier must meet, beside those of its campaign.'}
    PromotionTierUpdate:
      description: 'PromotionTierUpdate is the body of PUT /v1/promotions/tiers/{id}. What it names is replaced as a whole, but for a discount of the same type; null clears a field.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        updated_at: {type: string, format: date-time, description: 'Says that the request is a copy of the promotion tier, and from when. One that would undo a later change is refused with outdated_copy.'}
        created_at: {type: string, format: date-time, description: 'Says that the request is a copy of the promotion tier. Without updated_at it is one from before any change.'}
        banner: {type: [string, 'null']}
        action: {$ref: '#/components/schemas/PromotionAction'}
        metadata: {type: [object, 'null']}
        hierarchy: {type: integer, minimum: 1}
        category: {type: [string, 'null'], maxLength: 255}
        category_id: {type: [string, 'null'], maxLength: 255, description: 'In place of category.'}
        active: {type: boolean}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        limits: {type: [array, 'null'], maxItems: 6, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'An addition to the Voucherify API.'}
        validation_rules: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The id of the validation rule of the tier''s own; none takes it away.'}
    PromotionTiers:
      description: 'PromotionTiers has the first tiers of a new campaign of the type PROMOTION.'
      type: object
      properties:
        tiers: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/PromotionTierCreate'}}
    CampaignTiers:
      description: 'CampaignTiers has all tiers of a campaign, in their hierarchy.'
      type: object
      required: [data_ref, has_more, object, tiers, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: tiers}
        tiers: {type: array, items: {$ref: '#/components/schemas/PromotionTier'}}
        total: {type: integer}
        has_more: {type: boolean}
    PromotionTierList:
      description: One page of a list.
      type: object
      required: [object, data_ref, tiers, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: tiers}
        tiers: {type: array, items: {$ref: '#/components/schemas/PromotionTier'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    PromotionStack:
      description: 'PromotionStack is a list of tiers that are redeemed together, by one id.'
      type: object
      required: [campaign_id, categories, category_id, id, name, object, tiers]
      properties:
        id: {type: string}
        name: {type: string}
        tiers: {$ref: '#/components/schemas/StackTiers'}
        campaign_id: {type: string}
        category_id: {type: [string, 'null'], description: 'Always null: the tiers have their categories.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}, description: 'Always empty.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: promotion_stack}
    StackTiers:
      description: 'StackTiers are the tiers of a stack, in the order in which they are applied.'
      type: object
      required: [ids]
      properties:
        ids: {type: array, minItems: 2, maxItems: 30, items: {type: string}, description: 'Tiers of the campaign.'}
        hierarchy_mode: {type: string, enum: [MANUAL]}
    PromotionStackCreate:
      description: 'PromotionStackCreate is the body of POST /v1/promotions/{campaignId}/stacks.'
      type: object
      required: [name, tiers]
      properties:
        name: {type: string, maxLength: 255}
        tiers: {$ref: '#/components/schemas/StackTiers'}
    PromotionStackUpdate:
      description: 'PromotionStackUpdate is the body of PUT /v1/promotions/{campaignId}/stacks/{stackId}. What it names is replaced as a whole.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        tiers: {$ref: '#/components/schemas/StackTiers'}
    PromotionStackList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/PromotionStack'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    QualificationRequest:
      description: 'The order and the customer that offers are looked for, and which offers are wanted.'
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        metadata: {type: object}
        tracking_id: {type: string}
        identifiers: {type: object, additionalProperties: {type: string}}
        scenario: {type: string, enum: [ALL, CUSTOMER_WALLET, AUDIENCE_ONLY, PRODUCTS, PRODUCTS_DISCOUNT, PROMOTION_STACKS, PRODUCTS_BY_CUSTOMER, PRODUCTS_DISCOUNT_BY_CUSTOMER, CAMPAIGNS]}
        options: {$ref: '#/components/schemas/QualificationOptions'}
    QualificationOptions:
      description: 'QualificationOptions say how much of the answer is wanted.'
      type: object
      properties:
        limit: {type: integer, minimum: 0, default: 5, description: 'More than 50 is lowered to 50.'}
        starting_after: {type: string, description: 'more_starting_after of the page before.'}
        filters: {type: object, description: 'Conditions on campaign_id, campaign_type, code, resource_id, resource_type and voucher_type.'}
        sorting_rule: {type: string, enum: [BEST_DEAL, LEAST_DEAL, DEFAULT], description: 'DEFAULT: the newest first. Absent: BEST_DEAL.'}
    Qualification:
      description: 'Qualification is the answer of POST /v1/qualifications.'
      type: object
      required: [redeemables, stacking_rules]
      properties:
        redeemables: {$ref: '#/components/schemas/QualifiedList'}
        near_redeemables: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/NearRedeemable'}, description: 'An addition to the Voucherify API. Offers that the order would get if it cost more, the nearest first.'}
        tracking_id: {type: string}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        stacking_rules: {$ref: '#/components/schemas/StackingRules'}
        as_of: {type: string, format: date-time, description: 'An addition to the Voucherify API. The instant for which the answer holds.'}
    QualifiedList:
      description: 'QualifiedList is a page of offers.'
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/Qualified'}}
        total: {type: integer}
        has_more: {type: boolean}
        more_starting_after: {type: string, description: 'starting_after of the next page; opaque.'}
    Qualified:
      description: 'Qualified is an offer that the customer may use on the order: a voucher by its code, a promotion tier or stack, or a campaign of which a code would do.'
      type: object
      required: [created_at, id, metadata, object, result, validation_rules_assignments]
      properties:
        id: {type: string}
        object: {type: string, enum: [voucher, campaign, promotion_tier, promotion_stack]}
        code: {type: string, description: 'Of a voucher, the same as id.'}
        created_at: {type: string, format: date-time}
        name: {type: string}
        banner: {type: string}
        campaign_id: {type: string}
        campaign_name: {type: string}
        hierarchy: {type: integer}
        category: {type: string}
        metadata: {type: object}
        result: {$ref: '#/components/schemas/ResultDetails'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        validation_rules_assignments: {$ref: '#/components/schemas/Assignments'}
    NearRedeemable:
      description: 'NearRedeemable is an offer that the order does not get yet.'
      type: object
      required: [id, message, missing_amount, object]
      properties:
        id: {type: string}
        object: {type: string}
        name: {type: string}
        banner: {type: string}
        campaign_id: {type: string}
        discount: {$ref: '#/components/schemas/Discount'}
        missing_amount: {type: integer, description: 'How much more the order must cost, in minor units.'}
        message: {type: string, description: 'The same for a person, as 12.00 more.'}
    PromotionValidationRequest:
      description: 'The order and the customer that promotions are looked for. Everything else that a validation may say is taken.'
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        metadata: {type: object}
        tracking_id: {type: string}
        identifiers: {type: object, additionalProperties: {type: string}}
    PromotionValidation:
      description: 'PromotionValidation is the answer of POST /v1/promotions/validation: the offers that apply to an order now, the best first.'
      type: object
      required: [promotions, valid]
      properties:
        valid: {type: boolean}
        promotions: {type: array, items: {$ref: '#/components/schemas/PromotionOffer'}}
        tracking_id: {type: string}
        as_of: {type: string, format: date-time, description: 'An addition to the Voucherify API. The instant for which the answer holds.'}
    TierValidation:
      description: 'TierValidation says whether a tier applies. Where it does not, there is no order, and error says why.'
      type: object
      required: [applied_discount_amount, banner, campaign_id, discount, discount_amount, hierarchy, id, metadata, name, object, valid]
      properties:
        valid: {type: boolean}
        id: {type: string}
        name: {type: string}
        banner: {type: string}
        discount: {$ref: '#/components/schemas/Discount'}
        discount_amount: {type: integer}
        applied_discount_amount: {type: integer}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        hierarchy: {type: integer}
        campaign_id: {type: string}
        category: {type: string}
        metadata: {type: object}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        object: {type: string, const: promotion_tier}
        tracking_id: {type: string}
        applicable_to: {$ref: '#/components/schemas/DiscountTargets'}
        inapplicable_to: {$ref: '#/components/schemas/DiscountTargets'}
        reason: {type: string}
        error: {$ref: '#/components/schemas/Error'}
    PromotionOffer:
      description: 'PromotionOffer is a tier that applies, and what the order would be with it alone.'
      type: object
      required: [applied_discount_amount, banner, campaign_id, discount, discount_amount, hierarchy, id, metadata, name, object, valid]
      properties:
        valid: {type: boolean}
        id: {type: string}
        name: {type: string}
        banner: {type: string}
        discount: {$ref: '#/components/schemas/Discount'}
        discount_amount: {type: integer}
        applied_discount_amount: {type: integer}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        hierarchy: {type: integer}
        campaign_id: {type: string}
        category: {type: string}
        metadata: {type: object}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        object: {type: string, const: promotion_tier}
    ValidationRule:
      description: 'ValidationRule has conditions that orders and redemptions must meet where a campaign follows it.'
      type: object
      required: [id, name, rules, applicable_to, type, context_type, assignments_count, created_at, object]
      properties:
        id: {type: string}
        name: {type: [string, 'null']}
        rules: {type: object, description: 'Rules by their keys, and logic, which joins them.'}
        bundle_rules: {type: 'null'}
        error: {$ref: '#/components/schemas/RuleError'}
        applicable_to: {$ref: '#/components/schemas/RuleTargets'}
        type: {type: string, enum: [expression, basic, advanced, complex], description: 'It changes nothing.'}
        context_type: {type: string}
        assignments_count: {type: integer, minimum: 0, description: 'How many campaigns, vouchers and promotion tiers follow it.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: validation_rules}
        notices: {type: array, items: {type: string}, description: 'An addition to the Voucherify API. Warnings about the request, such as a limiting field that was ignored.'}
    RuleError:
      description: 'RuleError has what a refused customer is told, in the details of the error.'
      type: object
      properties:
        message: {type: string}
        messages: {type: object, additionalProperties: {type: string}, description: 'An addition to the Voucherify API. The same by the tags of languages, such as de or pt-BR. Accept-Language chooses one.'}
    RuleTargets:
      description: 'RuleTargets says which items the discounts are for that follow a rule. Each element is a RuleTarget.'
      type: object
      required: [excluded, included, included_all]
      properties:
        excluded: {type: array, items: {type: object}}
        included: {type: array, items: {type: object}}
        included_all: {type: boolean}
    RuleTargetsAsked:
      description: 'RuleTargetsAsked is RuleTargets in a request. Without included all items are included.'
      type: object
      properties:
        included_all: {type: boolean, description: 'What included does not name is included, too.'}
        included: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/RuleTarget'}}
        excluded: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/RuleTarget'}}
    RuleTarget:
      description: 'RuleTarget names a product, a SKU or a collection, and which units of its lines are discounted.'
      type: object
      properties:
        object: {type: string, enum: [product, sku, products_collection]}
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255}
        effect: {type: string, enum: [APPLY_TO_EVERY, APPLY_TO_CHEAPEST, APPLY_TO_MOST_EXPENSIVE, APPLY_FROM_CHEAPEST, APPLY_FROM_MOST_EXPENSIVE]}
        quantity_limit: {type: integer, minimum: 1, description: 'Units of each line.'}
        aggregated_quantity_limit: {type: integer, minimum: 1, description: 'Units of all its lines together.'}
        repeat: {type: integer, description: 'More than 1 is refused.'}
        target: {type: string, enum: [ITEM]}
        strict: {type: boolean, description: 'It changes nothing.'}
    ValidationRuleCreate:
      description: 'ValidationRuleCreate is the body of POST /v1/validation-rules. It has rules, or an applicable_to that names items, or both.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        rules: {type: object, description: 'Rules by their keys, and logic, which joins them: see validation-rules.md.'}
        error: {$ref: '#/components/schemas/RuleError'}
        applicable_to: {$ref: '#/components/schemas/RuleTargetsAsked'}
        type: {type: string, enum: [expression, basic, advanced, complex], description: 'It changes nothing.'}
        context_type: {type: string, maxLength: 255, description: 'What the rule is for: global, or a text that begins with campaign or voucher. It changes nothing.'}
    ValidationRuleUpdate:
      description: 'ValidationRuleUpdate is the body of PUT /v1/validation-rules/{id}. What it names is changed; rules are replaced as a whole.'
      type: object
      properties:
        name: {type: [string, 'null'], maxLength: 255}
        updated_at: {type: string, format: date-time, description: 'Says that the request is a copy of the validation rule, and from when. One that would undo a later change is refused with outdated_copy.'}
        created_at: {type: string, format: date-time, description: 'Says that the request is a copy of the validation rule. Without updated_at it is one from before any change.'}
        rules: {type: [object, 'null'], description: 'A validation rule has rules always: null is refused.'}
        error: {oneOf: [{$ref: '#/components/schemas/RuleError'}, {type: 'null'}]}
        applicable_to: {$ref: '#/components/schemas/RuleTargetsAsked'}
        type: {type: string, enum: [expression, basic, advanced, complex], description: 'It changes nothing.'}
        context_type: {type: string, maxLength: 255, description: 'What the rule is for: global, or a text that begins with campaign or voucher. It changes nothing.'}
    ValidationRuleTest:
      description: 'ValidationRuleTest is the body of POST /v1/validation-rules/{id}/test.'
      type: object
      properties:
        rules: {type: object, description: 'A draft of the rules; without it they are tried as they are.'}
        error: {$ref: '#/components/schemas/RuleError'}
        samples: {type: array, items: {$ref: '#/components/schemas/RuleSample'}, description: 'Up to 100 orders to try the rule on.'}
        last: {type: integer, minimum: 0, description: 'Try it on so many of the last redemptions, up to 100.'}
    RuleSample:
      description: 'RuleSample has what a rule may ask of a redemption.'
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/Customer'}
        metadata: {type: object}
        now: {type: string, format: date-time, description: 'The instant to decide for; absent for the present.'}
    RuleValidation:
      description: 'RuleValidation says whether one order passes a validation rule.'
      type: object
      required: [valid, rule_id, applicable_to]
      properties:
        valid: {type: boolean}
        rule_id: {type: string}
        applicable_to: {$ref: '#/components/schemas/DiscountTargets', description: 'Always empty: what a discount is for is said by the discount.'}
        key: {type: string, description: 'Why the rule refuses. An addition to the Voucherify API.'}
        details: {type: string}
    ValidationRuleTested:
      description: 'ValidationRuleTested says what became of each order.'
      type: object
      required: [object, total, passed, data]
      properties:
        object: {type: string, const: validation_rule_test}
        total: {type: integer, minimum: 0}
        passed: {type: integer, minimum: 0}
        data: {type: array, items: {$ref: '#/components/schemas/RuleTestResult'}}
    RuleTestResult:
      description: 'RuleTestResult says what became of one order, and of each rule.'
      type: object
      required: [valid, checks]
      properties:
        redemption_id: {type: string, description: 'The redemption whose order it is.'}
        valid: {type: boolean}
        key: {type: string, description: 'The key of the refusal.'}
        details: {type: string, description: 'What the customer would be told.'}
        rule_key: {type: string, description: 'The key of the rule that refused.'}
        checks: {type: array, items: {$ref: '#/components/schemas/ExplainCheck'}}
    ValidationRuleAssign:
      description: 'ValidationRuleAssign is the body of POST /v1/validation-rules/{id}/assignments. It names one object: by related_object_id, or by voucher, campaign or promotion_tier.'
      type: object
      properties:
        related_object_type: {type: string, enum: [campaign, voucher, promotion_tier], default: voucher}
        related_object_id: {type: string, maxLength: 255, description: 'The id of it, the name of the campaign, or the code of the voucher.'}
        voucher: {type: string, maxLength: 255, description: 'The code or the id of a voucher.'}
        campaign: {type: string, maxLength: 255, description: 'The id or the name of a campaign.'}
        promotion_tier: {type: string, maxLength: 255, description: 'The id of a promotion tier.'}
    RuleAssignment:
      description: 'RuleAssignment says that something follows a validation rule.'
      type: object
      required: [id, rule_id, related_object_id, related_object_type, created_at, object]
      properties:
        id: {type: string}
        rule_id: {type: string}
        related_object_id: {type: string}
        related_object_type: {type: string, enum: [campaign, voucher, promotion_tier]}
        created_at: {type: string, format: date-time}
        object: {type: string, const: validation_rules_assignment}
    ValidationRuleList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ValidationRule'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    RuleAssignmentList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/RuleAssignment'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    Product:
      description: 'Product is something that a shop sells. Its variants are SKUs.'
      type: object
      required: [id, source_id, name, price, attributes, metadata, image_url, created_at, object]
      properties:
        id: {type: string}
        source_id: {type: [string, 'null']}
        name: {type: [string, 'null']}
        price: {type: [integer, 'null'], minimum: 0, description: 'Of one unit, in minor units.'}
        attributes: {type: array, items: {type: string}, description: 'The names of the attributes that its SKUs have.'}
        metadata: {type: object}
        image_url: {type: [string, 'null']}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: product}
        skus: {$ref: '#/components/schemas/SKUsOfProduct'}
        gift_card: {$ref: '#/components/schemas/ProductGiftCard'}
    ProductGiftCard:
      description: 'An addition to the Voucherify API. The product is a gift card, which a paid order makes. metadata.gift_card of the line says who gets it, and when.'
      type: object
      required: [campaign, min_amount, max_amount]
      properties:
        campaign: {type: string, maxLength: 255, description: 'One of gift cards, by its id or name. An answer has the id.'}
        min_amount: {type: integer, minimum: 1, description: 'What one card is worth at least, in the currency of the campaign.'}
        max_amount: {type: integer, minimum: 1}
    SoldCard:
      description: 'SoldCard is a gift card that an order has sold.'
      type: object
      required: [number, order_id, status, campaign_id, amount, currency, channel, object]
      properties:
        number: {type: integer, minimum: 1, description: 'Counts the cards of the order, and stays.'}
        order_id: {type: string}
        line: {type: integer, minimum: 0, description: 'The place among the items of the order. Absent when the line is gone.'}
        status: {type: string, enum: [PENDING, SCHEDULED, DELIVERED, ENDED, FAILED]}
        campaign_id: {type: string}
        amount: {type: integer}
        currency: {type: string}
        channel: {type: string, enum: [mail, page, event]}
        deliver_at: {type: string, format: date-time}
        voucher_id: {type: string}
        code: {type: string}
        page_url: {type: string, description: 'Opens the card as a page to print, without a key.'}
        taken_back: {type: integer, description: 'What was unspent when it ended.'}
        error: {type: string, description: 'Why the card could not be created or, if it is DELIVERED, why its email has not been sent.'}
        object: {type: string, const: sold_gift_card}
    Automations:
      description: 'Automations are what happens by itself in a project. A kind that is null is off.'
      type: object
      required: [consent, messages_an_hour, hour, language, birthday, after_order, absence, balance_ends, points_end, code_ends, budget, object]
      properties:
        consent: {type: [string, 'null'], description: 'The one that customers give to such messages, and take back by their link.'}
        messages_an_hour: {type: integer, description: 'Bounds all kinds together.'}
        hour: {type: integer, description: 'When, by the clocks of the project, birthdays, absences and ends are looked for each day.'}
        language: {type: string, description: 'That of mails to whom metadata.language names none.'}
        birthday: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        after_order: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        absence: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        balance_ends: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        points_end: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        code_ends: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        budget: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        object: {type: string, const: automations}
    Automation:
      description: 'Automation is a kind that is switched on.'
      type: object
      required: [days, channel, since]
      properties:
        campaign: {type: string, description: 'The id of the one whose codes it gives.'}
        days: {type: integer}
        channel: {type: string, enum: [mail, event]}
        since: {type: string, format: date-time, description: 'When it was switched on: nothing of before is due.'}
        error: {type: string, description: 'Why a customer got no code, the last time that one got none.'}
        error_at: {type: string, format: date-time}
    AutomationsUpdate:
      description: 'AutomationsUpdate is the body of PUT /v1/automations. What is absent stays, and null switches a kind off.'
      type: object
      properties:
        consent: {type: string, maxLength: 255}
        messages_an_hour: {type: integer, minimum: 1, maximum: 100000}
        hour: {type: integer, minimum: 0, maximum: 23}
        language: {type: string, maxLength: 35}
        birthday: {oneOf: [{$ref: '#/components/schemas/AutomationPut'}, {type: 'null'}]}
        after_order: {oneOf: [{$ref: '#/components/schemas/AutomationPut'}, {type: 'null'}]}
        absence: {oneOf: [{$ref: '#/components/schemas/AutomationPut'}, {type: 'null'}]}
        balance_ends: {oneOf: [{$ref: '#/components/schemas/AutomationPut'}, {type: 'null'}]}
        points_end: {oneOf: [{$ref: '#/components/schemas/AutomationPut'}, {type: 'null'}]}
        code_ends: {oneOf: [{$ref: '#/components/schemas/AutomationPut'}, {type: 'null'}]}
        budget: {oneOf: [{$ref: '#/components/schemas/AutomationPut'}, {type: 'null'}]}
    AutomationPut:
      description: 'AutomationPut says all of one kind.'
      type: object
      properties:
        campaign: {type: string, maxLength: 255, description: 'Of birthday, after_order and absence: the one whose codes are given, by its id or name.'}
        days: {type: integer, minimum: 0, maximum: 3650, description: 'After the order, without an order, or before the last day.'}
        channel: {type: string, enum: [mail, event], description: 'Absent is mail.'}
    SoldCardList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SoldCard'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    CardActivation:
      description: 'CardActivation is the body of POST /v1/vouchers/{code}/activation.'
      type: object
      required: [amount, source_id]
      properties:
        amount: {type: integer, minimum: 1}
        source_id: {type: string, maxLength: 200, description: 'Names the sale, as the number of a receipt does. The same again activates nothing.'}
    SKUsOfProduct:
      description: 'SKUsOfProduct are the first 500 SKUs of a product.'
      type: object
      required: [object, data_ref, data, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SKU'}}
        total: {type: integer, minimum: 0}
    SKU:
      description: 'SKU is a variant of a product.'
      type: object
      required: [id, source_id, product_id, sku, price, currency, attributes, image_url, metadata, created_at, object]
      properties:
        id: {type: string}
        source_id: {type: [string, 'null']}
        product_id: {type: string}
        sku: {type: [string, 'null'], description: 'Its name.'}
        price: {type: [integer, 'null'], minimum: 0, description: 'Of one unit, in minor units. Without one the price of the product counts.'}
        currency: {type: [string, 'null']}
        attributes: {type: object}
        image_url: {type: [string, 'null']}
        metadata: {type: object}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: sku}
        product: {$ref: '#/components/schemas/Product'}
    ProductPut:
      description: 'ProductPut is the body of POST and PUT of a product. What it does not name stays; null clears a field, or a member of metadata.'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'Finds the product. An id that is not known here is taken as source_id, if the request has none.'}
        source_id: {type: string, maxLength: 255, description: 'The id in the shop.'}
        name: {type: [string, 'null'], maxLength: 1024}
        price: {type: [integer, 'null'], minimum: 0}
        currency: {type: string, description: 'Of the price. Products cost something in the currency of the project, and another one is refused.'}
        attributes: {type: [array, 'null'], items: {type: string, maxLength: 255}, maxItems: 500}
        gift_card: {oneOf: [{$ref: '#/components/schemas/ProductGiftCard'}, {type: 'null'}]}
        metadata: {type: [object, 'null']}
        image_url: {type: [string, 'null'], maxLength: 1024}
    SKUPut:
      description: 'SKUPut is the body of POST and PUT of a SKU. What it does not name stays; null clears a field, or a member of metadata.'
      type: object
      properties:
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255}
        sku: {type: [string, 'null'], maxLength: 1024}
        price: {type: [integer, 'null'], minimum: 0}
        currency: {type: [string, 'null']}
        attributes: {type: [object, 'null']}
        image_url: {type: [string, 'null'], maxLength: 1024}
        metadata: {type: [object, 'null']}
    ProductCollectionUpdate:
      description: 'ProductCollectionUpdate changes the fields that it has. type and products cannot change, and may be sent back as they were read.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        filter: {type: object}
        type: {type: string, enum: [STATIC, AUTO_UPDATE]}
        products: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/CollectionItem'}}
    ProductCollection:
      description: 'ProductCollection is a set of products and SKUs that discounts and rules name.'
      type: object
      required: [id, name, type, created_at, object]
      properties:
        updated_at: {type: string, format: date-time}
        id: {type: string}
        name: {type: string}
        type: {type: string, enum: [STATIC, AUTO_UPDATE]}
        products: {type: array, items: {$ref: '#/components/schemas/CollectionItem'}}
        filter: {type: object, description: 'Conditions on fields of products: see products.md.'}
        created_at: {type: string, format: date-time}
        object: {type: string, const: products_collection}
    CollectionItem:
      description: 'CollectionItem names a product or a SKU.'
      type: object
      required: [id, object]
      properties:
        id: {type: string, maxLength: 255}
        product_id: {type: string, maxLength: 255, description: 'Of a SKU.'}
        object: {type: string, enum: [product, sku]}
    ProductCollectionCreate:
      description: 'ProductCollectionCreate is the body of POST /v1/product-collections. It has products or a filter.'
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 255}
        type: {type: string, enum: [STATIC, AUTO_UPDATE], default: STATIC}
        products: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/CollectionItem'}}
        filter: {type: object, description: 'Conditions on fields of products: see products.md.'}
    CollectionProductList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {oneOf: [{$ref: '#/components/schemas/Product'}, {$ref: '#/components/schemas/SKU'}]}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    ProductList:
      description: One page of a list.
      type: object
      required: [object, data_ref, products, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: products}
        products: {type: array, items: {$ref: '#/components/schemas/Product'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    SKUList:
      description: One page of a list.
      type: object
      required: [object, data_ref, skus, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: skus}
        skus: {type: array, items: {$ref: '#/components/schemas/SKU'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    ProductCollectionList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ProductCollection'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    Segment:
      description: 'Segment is a set of customers.'
      type: object
      required: [id, name, type, created_at, object]
      properties:
        id: {type: string}
        name: {type: string}
        type: {type: string, enum: [static, auto-update, passive]}
        filter: {type: object, description: 'Conditions on fields of customers: see segments.md.'}
        customers_count: {type: integer, minimum: 0, description: 'An addition to the Voucherify API. How many customers a static segment has.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: segment}
    SegmentCreate:
      description: 'SegmentCreate is the body of POST /v1/segments. It has customers or a filter.'
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 255}
        type: {type: string, enum: [static, auto-update, passive], default: static}
        customers: {type: array, maxItems: 20000, items: {type: string, maxLength: 255}, description: 'Their ids or source ids.'}
        filter: {type: object, description: 'Conditions on fields of customers: see segments.md.'}
    SegmentName:
      description: 'SegmentName is a segment in the list of those of a customer.'
      type: object
      required: [id, name, object]
      properties:
        id: {type: string}
        name: {type: string}
        object: {type: string, const: segment}
    SegmentList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Segment'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    CustomerSegmentList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SegmentName'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    Category:
      description: 'Category groups codes, campaigns and promotions for the stacking rules.'
      type: object
      required: [id, name, hierarchy, created_at, object]
      properties:
        id: {type: string}
        name: {type: string}
        hierarchy: {type: integer, minimum: 0, description: 'With the sorting rule CATEGORY_HIERARCHY the lowest comes first.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: category}
    CategoryPut:
      description: 'CategoryPut is the body of POST and PUT of a category.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        hierarchy: {type: integer, minimum: 0}
    CategoryList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Category'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    MetadataSchema:
      description: 'MetadataSchema says which metadata objects may have.'
      type: object
      required: [id, related_object, properties, allow_defined_only, created_at, object]
      properties:
        id: {type: string}
        related_object: {type: string, description: 'The objects that it is about, such as voucher.'}
        properties: {type: object, additionalProperties: {$ref: '#/components/schemas/MetadataProperty'}}
        allow_defined_only: {type: boolean, description: 'Other members of metadata are refused.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: metadata_schema}
    MetadataSchemaPut:
      description: 'MetadataSchemaPut is the body of POST and PUT of a schema. Properties that it does not name stay; null removes one.'
      type: object
      properties:
        related_object: {type: string, maxLength: 255, description: 'Required to create one.'}
        allow_defined_only: {type: boolean}
        properties: {type: object, additionalProperties: {oneOf: [{$ref: '#/components/schemas/MetadataProperty'}, {type: 'null'}]}}
    MetadataProperty:
      description: 'MetadataProperty is one member of metadata.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [string, number, object, date, datetime, geopoint, boolean, image_url]}
        optional: {type: [boolean, 'null']}
        array: {type: [boolean, 'null'], description: 'It is a list of such values.'}
        deleted: {type: [boolean, 'null']}
        object_type: {type: [string, 'null'], description: 'The schema that an object meets.'}
        min_length: {type: [integer, 'null'], minimum: 0}
        max_length: {type: [integer, 'null'], minimum: 0}
        exact_length: {type: [integer, 'null'], minimum: 0}
        eq: {type: [array, 'null'], items: {type: [string, number]}}
        ne: {type: [array, 'null'], items: {type: [string, number]}}
        lt: {type: [number, 'null']}
        lte: {type: [number, 'null']}
        gt: {type: [number, 'null']}
        gte: {type: [number, 'null']}
        display_name: {type: [string, 'null'], maxLength: 100, description: 'What customers read of a consent.'}
        display_names: {type: [object, 'null'], additionalProperties: {type: string, maxLength: 100}, description: 'The same by the tags of languages.'}
    MetadataSchemaList:
      description: One page of a list.
      type: object
      required: [object, data_ref, schemas, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: schemas}
        schemas: {type: array, items: {$ref: '#/components/schemas/MetadataSchema'}}
        data: {type: array, items: {$ref: '#/components/schemas/MetadataSchema'}, description: 'The same: older clients read schemas, newer ones data.'}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    ManagedSchemaList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/MetadataSchema'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    MetadataChange:
      description: 'MetadataChange gives metadata to each of the objects that it names. Members that it does not name stay.'
      type: object
      required: [metadata]
      properties:
        source_ids: {type: array, maxItems: 100000, items: {type: string, maxLength: 255}, description: 'Of customers or products.'}
        codes: {type: array, maxItems: 100000, items: {type: string, maxLength: 1024}, description: 'Of vouchers.'}
        metadata: {type: object}
    CampaignLimit:
      description: 'An addition to the Voucherify API. Bounds what the codes of a campaign give. It has one of redemptions, discount_amount, gift_amount and order_amount. Limits of one scope, identifier, period and measure are one limit: a new number counts on from what was taken.'
      type: object
      required: [scope]
      properties:
        scope: {type: string, enum: [per_campaign, per_customer_per_campaign, per_code, per_customer_per_code, per_identifier, per_branch]}
        identifier: {type: string, maxLength: 64, description: 'With per_identifier, the name of what is counted by, as requests have it in identifiers.'}
        period: {$ref: '#/components/schemas/LimitPeriod'}
        redemptions: {type: integer, minimum: 1, description: 'How many redemptions.'}
        discount_amount: {type: integer, minimum: 1, description: 'How much is taken off orders, in minor units.'}
        gift_amount: {type: integer, minimum: 1, description: 'How much is taken from gift cards, in minor units.'}
        order_amount: {type: integer, minimum: 1, description: 'What the orders cost before discounts, in minor units.'}
        branch_id: {type: string, maxLength: 255, description: 'With per_branch, the one branch that has this number in place of that for all; brn_none is what is redeemed in no branch.'}
    LimitUsage:
      description: 'An addition to the Voucherify API. How much of a limit is taken, in the present period.'
      type: object
      required: [locked, scope, used]
      properties:
        scope: {type: string, enum: [per_campaign, per_customer_per_campaign, per_code, per_customer_per_code, per_identifier, per_branch]}
        identifier: {type: string, maxLength: 64, description: 'With per_identifier, the name of what is counted by, as requests have it in identifiers.'}
        period: {$ref: '#/components/schemas/LimitPeriod'}
        redemptions: {type: integer, minimum: 1, description: 'How many redemptions.'}
        discount_amount: {type: integer, minimum: 1, description: 'How much is taken off orders, in minor units.'}
        gift_amount: {type: integer, minimum: 1, description: 'How much is taken from gift cards, in minor units.'}
        order_amount: {type: integer, minimum: 1, description: 'What the orders cost before discounts, in minor units.'}
        used: {type: integer}
        locked: {type: integer, description: 'What sessions have reserved. What is left beside both is free.'}
        used_up: {type: boolean, description: 'The rest is too little for one use: less than the amount off, or else nothing.'}
        all_reserved: {type: boolean, description: 'It is not used up, but what sessions leave of it is too little for one use.'}
        until: {type: string, format: date-time, description: 'The end of the period.'}
        branch_id: {type: string, maxLength: 255, description: 'With per_branch, the one branch that has this number in place of that for all; brn_none is what is redeemed in no branch.'}
    GenerateRequest:
      description: 'GenerateRequest is the body of POST /v1/campaigns/{id}/vouchers and of …/vouchers/{code}; what is absent is taken from the campaign.'
      type: object
      properties:
        code_config: {$ref: '#/components/schemas/CodeConfig'}
        category: {type: string}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        redemption: {$ref: '#/components/schemas/RedemptionLimit'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        additional_info: {type: string}
        metadata: {type: object}
        holder_id: {type: string}
        holder_only: {type: boolean}
        draw_pin: {type: boolean, description: 'An addition to the Voucherify API. Each code gets a PIN. Those of a job are in GET /v1/async-actions/{id}/pins.csv.'}
    CampaignTotals:
      description: 'CampaignTotals is the summary of a campaign with the defaults of Voucherify. Amounts are not lowered by what was rolled back. Refused requests are not counted.'
      type: object
      required: [object, campaign, redemptions, redemptions_succeeded, rollbacks, rollbacks_succeeded, orders_amount, orders_rolledback_amount, discounted_amount, rolledback_discounted_amount, vouchers_created, vouchers_deleted, as_of]
      properties:
        object: {type: string, const: campaign_summary}
        campaign: {$ref: '#/components/schemas/Campaign'}
        redemptions: {type: integer}
        redemptions_succeeded: {type: integer}
        rollbacks: {type: integer}
        rollbacks_succeeded: {type: integer}
        orders_amount: {type: integer}
        orders_rolledback_amount: {type: integer}
        discounted_amount: {type: integer}
        rolledback_discounted_amount: {type: integer}
        vouchers_created: {type: integer}
        vouchers_deleted: {type: integer}
        amount_redeemed: {type: integer}
        amount_rolledback: {type: integer}
        points_redeemed: {type: integer}
        points_rolledback: {type: integer}
        as_of: {type: string, format: date-time}
    CampaignSummary:
      description: 'CampaignSummary is the answer of GET /v1/campaigns/{id}/summary, from maintained counters.'
      type: object
      required: [as_of, campaign_id, name, object, redemptions, vouchers]
      properties:
        object: {type: string, const: campaign_summary}
        campaign_id: {type: string}
        name: {type: string}
        vouchers: {$ref: '#/components/schemas/CampaignVoucherCounts'}
        redemptions: {$ref: '#/components/schemas/CampaignRedemptionCount'}
        limits: {type: array, items: {$ref: '#/components/schemas/LimitUsage'}, description: 'An addition to the Voucherify API. Those with the scope per_campaign.'}
        as_of: {type: string, format: date-time}
    CampaignLive:
      description: 'CampaignLive is the answer of GET /v1/campaigns/{campaignId}/live: a sale as it goes.'
      type: object
      required: [as_of, object, refusals, refused, seconds, summary]
      properties:
        summary: {$ref: '#/components/schemas/CampaignSummary'}
        code_uses: {$ref: '#/components/schemas/Allowance', description: 'How often all codes together can be used, if each has a limit and the node has counted them.'}
        last_redeemed_at: {type: string, format: date-time, description: 'When something was redeemed last.'}
        refused: {type: integer}
        refused_since: {type: string, format: date-time, description: 'From when on refused and refusals count.'}
        refusals: {type: array, items: {$ref: '#/components/schemas/RefusalCount'}, description: 'By key and operation.'}
        seconds: {type: array, items: {$ref: '#/components/schemas/LiveSecond'}, description: 'The last two minutes, the newest last; that one still goes on.'}
        p99_microseconds: {type: integer, description: 'The time within which 99 of 100 redemptions of all campaigns were on disk in the last ten seconds.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not say what they refused.'}
        as_of: {type: string, format: date-time}
        object: {type: string, const: campaign_live}
    LiveSecond:
      description: LiveSecond is what happened in a second.
      type: object
      required: [redeemed, refused, time]
      properties:
        time: {type: string, format: date-time, description: 'Its begin.'}
        redeemed: {type: integer}
        refused: {type: integer}
    CampaignOverview:
      description: 'CampaignOverview is one page of how campaigns are going, from maintained counters.'
      type: object
      required: [counts, data, has_more, object, total]
      properties:
        object: {type: string, const: campaign_overview}
        counts: {$ref: '#/components/schemas/CampaignStates'}
        data: {type: array, items: {$ref: '#/components/schemas/CampaignProgress'}}
        total: {type: integer}
        has_more: {type: boolean}
        refusals_incomplete: {type: boolean, description: 'A node did not answer, or refusals had too many reasons to be counted.'}
    CampaignStates:
      description: 'CampaignStates counts the campaigns that the other filters want, whatever state was asked for.'
      type: object
      required: [attention, draft, ended, paused, running, scheduled]
      properties:
        running: {type: integer}
        attention: {type: integer, description: 'Those of the running ones that need somebody.'}
        scheduled: {type: integer}
        paused: {type: integer}
        draft: {type: integer}
        ended: {type: integer}
    CampaignProgress:
      description: 'CampaignProgress says how one campaign is going. uses and budget are the limits of uses and of money of which the smallest part is free.'
      type: object
      required: [campaign, last_week, refused, state, this_week, used]
      properties:
        campaign: {$ref: '#/components/schemas/Campaign'}
        state: {type: string, enum: [running, scheduled, paused, draft, ended]}
        paused_at: {type: string, format: date-time, description: 'When a paused campaign was paused, as long as the audit log has that.'}
        paused_by: {$ref: '#/components/schemas/Actor'}
        attention: {type: string, enum: [used_up, limit_refuses, no_codes, codes_off, runs_out, refused, few_codes, ends_soon], description: 'Why a running campaign needs somebody: the first of these that holds.'}
        used: {type: integer, description: 'Redemptions, less those that were rolled back.'}
        uses: {$ref: '#/components/schemas/Allowance'}
        budget: {$ref: '#/components/schemas/Allowance'}
        codes_left: {type: integer, description: 'Codes that nobody holds, of a campaign that hands out a fixed number.'}
        codes_off: {type: integer, description: 'Codes that are switched off, each by itself.'}
        this_week: {type: integer, description: 'Redemptions since Monday.'}
        last_week: {type: integer, description: 'Those of the last week, until the same minute.'}
        refused: {type: integer, description: 'Refused redemptions and validations of the last seven days.'}
        refused_key: {type: string, description: 'Their most frequent reason.'}
        refused_cause: {$ref: '#/components/schemas/RefusalCause'}
    Allowance:
      description: 'Allowance is a limit of a whole campaign, in uses or minor units, and how much of it is taken.'
      type: object
      required: [limit, locked, used]
      properties:
        limit: {type: integer}
        used: {type: integer}
        locked: {type: integer, description: 'What sessions have reserved.'}
        period: {type: string, enum: [day, week, month]}
        used_up: {type: boolean, description: 'The rest is too little for one use, as in LimitUsage. There is no empty_at then.'}
        all_reserved: {type: boolean, description: 'Sessions leave too little for one use, as in LimitUsage.'}
        codes_closed: {type: integer, description: 'Codes with uses left that have ended or are switched off. The limit does not have those uses, and may be 0.'}
        refuses: {type: boolean, description: 'It is the limit that the attention limit_refuses is about.'}
        empty_at: {type: string, format: date-time, description: 'When nothing is free at the pace of the last seven days, if that is within a year. A limit with a period has none.'}
        missing: {type: integer, description: 'By how much the limit has to grow to last until the end of the campaign, at that pace. Absent if it lasts, or if the end is too far away to say.'}
        too_early: {type: boolean, description: 'It was used too seldom, or for too short a time, to know a pace: there is no empty_at and no missing.'}
        former_discount: {type: boolean, description: 'The pace is that of a former discount, from which the cost of this one cannot be told. Another percentage or amount alone is reckoned with.'}
    WeekOverview:
      description: 'WeekOverview is this week of a project beside the last one, from maintained counters.'
      type: object
      required: [as_of, currency, days, last_week, object, this_week, time_zone]
      properties:
        object: {type: string, const: week_overview}
        time_zone: {type: string}
        currency: {type: string}
        this_week: {$ref: '#/components/schemas/WeekSums'}
        last_week: {$ref: '#/components/schemas/WeekSums'}
        days: {type: array, items: {$ref: '#/components/schemas/WeekDay'}, description: 'The seven days of this week.'}
        refusals_incomplete: {type: boolean, description: 'A node did not answer, or refusals had too many reasons to be counted.'}
        as_of: {type: string, format: date-time}
    WeekSums:
      description: 'WeekSums are counts, and sums in minor units, as a report has them: what was given back is not taken off.'
      type: object
      required: [discount_amount, from, order_amount, redeemed_count, refused_count, until]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time, description: 'The first instant that is not counted.'}
        redeemed_count: {type: integer}
        discount_amount: {type: integer}
        order_amount: {type: integer, description: 'What the orders cost before discounts.'}
        refused_count: {type: integer, description: 'Refused redemptions and validations.'}
    WeekDay:
      description: 'WeekDay has the redemptions of a day, and of the day a week before it.'
      type: object
      required: [date, last_week]
      properties:
        date: {type: string, format: date}
        this_week: {type: integer, description: 'Missing for a day that has not begun.'}
        last_week: {type: integer, description: 'Of the whole day.'}
        last_week_so_far: {type: integer, description: 'For today: until the same minute.'}
    CampaignReport:
      description: 'CampaignReport is the answer of GET /v1/campaigns/{id}/report, from maintained counters. Amounts are in minor units of the project''s currency.'
      type: object
      required: [as_of, campaign_id, currency, days, from, object, refusals_since, time_zone, to, total]
      properties:
        object: {type: string, const: campaign_report}
        campaign_id: {type: string}
        from: {type: string, format: date}
        to: {type: string, format: date}
        time_zone: {type: string}
        currency: {type: string}
        gift_currency: {type: string, description: 'That of gift_amount and gift_returned_amount, where the campaign''s cards have another one than the project.'}
        other_gift_amounts: {type: array, items: {$ref: '#/components/schemas/CurrencyAmount'}, description: 'What cards in a third currency paid in all these days, less what was given back. They are in no other field.'}
        days: {type: array, items: {$ref: '#/components/schemas/ReportDay'}, description: 'All days, also those on which nothing happened.'}
        total: {$ref: '#/components/schemas/ReportSums'}
        refusals_since: {type: string, format: date-time, description: 'The earliest instant of which all refusals are counted still.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not answer: what they refused is not counted.'}
        as_of: {type: string, format: date-time}
    ReportDay:
      description: ReportDay is one day.
      type: object
      required: [date, discount_amount, discount_returned_amount, gift_amount, gift_returned_amount, handed_out_count, issued_count, order_amount, order_returned_amount, redeemed_count, refused_count, rolled_back_count]
      properties:
        date: {type: string, format: date}
        issued_count: {type: integer, description: 'Codes that were made.'}
        handed_out_count: {type: integer, description: 'Codes that were published to a customer.'}
        redeemed_count: {type: integer}
        rolled_back_count: {type: integer, description: 'Redemptions of any day that were wholly given back.'}
        refused_count: {type: integer, description: 'Refused redemptions and validations.'}
        discount_amount: {type: integer, description: 'What was taken off orders.'}
        discount_returned_amount: {type: integer, description: 'What of it was given back, on the day on which that happened.'}
        gift_amount: {type: integer, description: 'What gift cards paid.'}
        gift_returned_amount: {type: integer}
        order_amount: {type: integer, description: 'What the orders cost before discounts.'}
        order_returned_amount: {type: integer, description: 'Of orders on which nothing of the campaign is left.'}
    ReportSums:
      description: 'ReportSums are counts, and sums in minor units. What was given back is in none of the other fields.'
      type: object
      required: [discount_amount, discount_returned_amount, gift_amount, gift_returned_amount, handed_out_count, issued_count, order_amount, order_returned_amount, redeemed_count, refused_count, rolled_back_count]
      properties:
        issued_count: {type: integer, description: 'Codes that were made.'}
        handed_out_count: {type: integer, description: 'Codes that were published to a customer.'}
        redeemed_count: {type: integer}
        rolled_back_count: {type: integer, description: 'Redemptions of any day that were wholly given back.'}
        refused_count: {type: integer, description: 'Refused redemptions and validations.'}
        discount_amount: {type: integer, description: 'What was taken off orders.'}
        discount_returned_amount: {type: integer, description: 'What of it was given back, on the day on which that happened.'}
        gift_amount: {type: integer, description: 'What gift cards paid.'}
        gift_returned_amount: {type: integer}
        order_amount: {type: integer, description: 'What the orders cost before discounts.'}
        order_returned_amount: {type: integer, description: 'Of orders on which nothing of the campaign is left.'}
    PreflightRequest:
      description: PreflightRequest is the body of POST /v1/campaigns/{id}/preflight.
      type: object
      properties:
        vouchers_count: {type: integer, minimum: 0, description: 'How many codes the campaign is going to have; absent means those that it has.'}
        changes: {$ref: '#/components/schemas/CampaignUpdate', description: 'An update that was not sent yet.'}
        orders: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/Order'}, description: 'The carts to try; absent means some of those that were redeemed on lately.'}
        first_order: {type: boolean, description: 'Whether the carts are the first order of their customer. Absent leaves that open, like all else that rules ask of her.'}
    Preflight:
      description: Preflight says what would come of a campaign, or of a change of one. Of a running one, uses and budget say how long its limits would last.
      type: object
      required: [as_of, campaign_id, carts, codes, cost, object, time_zone]
      properties:
        object: {type: string, const: campaign_preflight}
        campaign_id: {type: string}
        cost: {$ref: '#/components/schemas/PreflightCost'}
        codes: {$ref: '#/components/schemas/PreflightCodes'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        time_zone: {type: string, description: 'Of the project.'}
        carts: {type: array, items: {$ref: '#/components/schemas/PreflightCart'}}
        uses: {$ref: '#/components/schemas/Allowance'}
        budget: {$ref: '#/components/schemas/Allowance'}
        as_of: {type: string, format: date-time}
    PreflightCost:
      description: 'PreflightCost is the most that a campaign can cost, in minor units. What is absent has no bound.'
      type: object
      required: [currency, spent_amount]
      properties:
        currency: {type: string}
        most_amount: {type: integer}
        bound: {type: string, enum: [budget, uses], description: 'What keeps it at that.'}
        uses_count: {type: integer}
        each_amount: {type: integer, description: 'The most that one use takes off, or what is on a card.'}
        spent_amount: {type: integer, description: 'What was given away already.'}
    PreflightCodes:
      description: PreflightCodes are the codes of a campaign.
      type: object
      required: [count, held_count]
      properties:
        count: {type: integer}
        held_count: {type: integer, description: 'Codes that somebody has.'}
        guesses_per_hit: {type: integer, description: 'How many texts of the campaign''s pattern somebody has to try to find a code, on average.'}
        warning: {type: string, description: 'The codes are short for their number.'}
    PreflightCart:
      description: PreflightCart is what the campaign does to one order.
      type: object
      required: [amount, discount_amount, items_count, meets]
      properties:
        amount: {type: integer}
        items_count: {type: integer}
        discount_amount: {type: integer}
        key: {type: string, description: 'The error key that says why nothing is taken off.'}
        meets: {type: array, items: {$ref: '#/components/schemas/PreflightMeeting'}, description: 'Offers that apply to the order too, the best first.'}
        lines: {type: array, items: {$ref: '#/components/schemas/PreflightLine'}}
        lacks: {$ref: '#/components/schemas/Lacks'}
    PreflightLine:
      description: PreflightLine is something in a cart.
      type: object
      required: [name, quantity]
      properties:
        name: {type: string}
        quantity: {type: integer}
    PreflightMeeting:
      description: PreflightMeeting is another offer for the same order.
      type: object
      required: [campaign_id, discount_amount, name]
      properties:
        campaign_id: {type: string}
        name: {type: string}
        discount_amount: {type: integer, description: 'What it takes off alone.'}
        together_amount: {type: integer, description: 'What both take off; absent where only one can be used.'}
    CampaignVoucherCounts:
      description: 'CampaignVoucherCounts counts the codes of a campaign.'
      type: object
      required: [deleted, disabled, total]
      properties:
        total: {type: integer}
        deleted: {type: integer}
        disabled: {type: integer}
    CampaignRedemptionCount:
      description: 'CampaignRedemptionCount counts and sums its redemptions, in minor units.'
      type: object
      required: [total_discount_amount, total_gift_amount, total_order_amount, total_rolled_back, total_succeeded]
      properties:
        total_succeeded: {type: integer}
        total_rolled_back: {type: integer}
        total_discount_amount: {type: integer}
        total_gift_amount: {type: integer}
        total_order_amount: {type: integer}
        other_gift_amounts: {type: array, items: {$ref: '#/components/schemas/CurrencyAmount'}, description: 'An addition to the Voucherify API. What cards in another currency than the campaign''s paid; total_gift_amount is in that.'}
        other_currencies_count: {type: integer, description: 'An addition to the Voucherify API. How many orders are in another currency than the project''s: their amounts are in no sum.'}
        total_locked: {type: integer, description: 'An addition to the Voucherify API. Uses that sessions have reserved, in none of the sums.'}
        total_locked_gift_amount: {type: integer, description: 'An addition to the Voucherify API. Credits that they have.'}
        total_redeemed_points: {type: integer, description: 'An addition to the Voucherify API. Of a loyalty program: the points that were spent, less those that came back.'}
        total_locked_points: {type: integer, description: 'An addition to the Voucherify API. Of a loyalty program: the points that sessions have reserved.'}
    Customer:
      description: 'A customer as every answer shows it.'
      type: object
      required: [address, assets, created_at, id, loyalty, metadata, object, referrals]
      properties:
        id: {type: string}
        merged_ids: {type: array, items: {type: string}, description: 'Ids of customers who were merged into this one; they lead here. An addition to the Voucherify API.'}
        source_id: {type: string}
        name: {type: string}
        description: {type: string}
        email: {type: string}
        phone: {type: string}
        birthdate: {type: string}
        birthday: {type: string}
        address: {$ref: '#/components/schemas/Address'}
        metadata: {type: object}
        summary: {$ref: '#/components/schemas/CustomerSummary'}
        loyalty: {$ref: '#/components/schemas/CustomerLoyalty'}
        referrals: {$ref: '#/components/schemas/CustomerReferrals'}
        assets: {$ref: '#/components/schemas/CustomerAssets'}
        system_metadata: {type: object, description: 'Always empty.'}
        deleted: {type: boolean, description: 'An addition to the Voucherify API. A retry is answered with the first outcome, and the customer was deleted since.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: customer}
    CustomerSummary:
      description: 'CustomerSummary counts what a customer did.'
      type: object
      required: [orders, redemptions]
      properties:
        as_of: {type: string, format: date-time, description: 'An addition to the Voucherify API. The instant up to which everything is counted.'}
        redemptions: {$ref: '#/components/schemas/CustomerRedemptions'}
        orders: {$ref: '#/components/schemas/CustomerOrders'}
    CustomerRedemptions:
      description: 'CustomerRedemptions counts a customer''s redemptions. Refusals leave no record of their own, so the failed ones are 0.'
      type: object
      required: [gift, loyalty_card, total_failed, total_redeemed, total_rollback_failed, total_rollback_succeeded, total_rolled_back, total_succeeded]
      properties:
        total_redeemed: {type: integer}
        total_failed: {type: integer}
        total_succeeded: {type: integer}
        total_rolled_back: {type: integer}
        total_rollback_failed: {type: integer}
        total_rollback_succeeded: {type: integer}
        gift: {$ref: '#/components/schemas/CustomerGift'}
        loyalty_card: {$ref: '#/components/schemas/CustomerLoyaltyCard'}
    CustomerLoyaltyCard:
      description: 'CustomerLoyaltyCard sums the points of a customer''s cards.'
      type: object
      required: [points_to_go, redeemed_points]
      properties:
        redeemed_points: {type: integer}
        points_to_go: {type: integer}
    CustomerReferrals:
      description: 'CustomerReferrals are the campaigns in which somebody referred the customer.'
      type: object
      required: [campaigns, total]
      properties:
        total: {type: integer}
        campaigns: {type: array, items: {type: object}}
    CustomerAssets:
      description: 'CustomerAssets has the address of a page for the customer. There is none, so it is empty.'
      type: object
      required: [cockpit_url]
      properties:
        cockpit_url: {type: string}
    CustomerGift:
      description: 'CustomerGift sums a customer''s gift cards, in minor units of the project''s currency.'
      type: object
      required: [amount_to_go, redeemed_amount]
      properties:
        redeemed_amount: {type: integer}
        amount_to_go: {type: integer}
        other_currencies: {type: array, items: {$ref: '#/components/schemas/CurrencyAmount'}, description: 'An addition to the Voucherify API. What cards in other currencies paid.'}
    CurrencyAmount:
      description: 'CurrencyAmount is a sum in one currency, in minor units.'
      type: object
      required: [currency, redeemed_amount]
      properties:
        currency: {type: string}
        redeemed_amount: {type: integer}
    CustomerOrders:
      description: 'CustomerOrders sums the orders on which a customer redeemed something: each once, however many codes it had, and for as long as not everything was given back. Amounts are of those in the project''s currency, and so is the average.'
      type: object
      required: [average_amount, last_order_amount, total_amount, total_count]
      properties:
        total_amount: {type: integer}
        total_count: {type: integer}
        average_amount: {type: integer}
        last_order_amount: {type: integer}
        last_order_date: {type: string, format: date-time}
        other_currencies_count: {type: integer, description: 'An addition to the Voucherify API. How many of total_count are in other currencies.'}
    CustomerLoyalty:
      description: 'CustomerLoyalty has the points that are left on all loyalty cards of a customer.'
      type: object
      required: [campaigns, points, referred_customers]
      properties:
        points: {type: integer}
        referred_customers: {type: integer, description: 'Required by clients, and 0.'}
        campaigns: {type: object, additionalProperties: {$ref: '#/components/schemas/ProgramPoints'}, description: 'By the names of her programs.'}
    ProgramPoints:
      description: 'ProgramPoints is where a customer stands in a loyalty program.'
      type: object
      required: [points]
      properties:
        points: {type: integer}
        loyalty_tier: {type: string, description: 'The id of her tier.'}
    CustomerMerge:
      description: 'CustomerMerge is the body of POST /v1/customers/{id}/merge.'
      type: object
      required: [from]
      properties:
        from: {type: string, description: 'Id or source_id of the customer who is merged into the other.'}
    CustomerUpdate:
      description: 'CustomerUpdate is the body of PUT /v1/customers/{id}. null clears a field.'
      type: object
      properties:
        id: {type: string}
        source_id: {type: string}
        name: {type: [string, 'null']}
        description: {type: [string, 'null']}
        email: {type: [string, 'null']}
        phone: {type: [string, 'null']}
        birthdate: {type: [string, 'null']}
        birthday: {type: [string, 'null']}
        address: {oneOf: [{$ref: '#/components/schemas/Address'}, {type: 'null'}]}
        metadata: {type: [object, 'null']}
    DiscountCosts:
      description: 'What discounts have taken off orders on some days, in minor units. What came back counts on the day on which it did.'
      type: object
      required: [object, from, to, time_zone, currency, data, total, as_of]
      properties:
        object: {type: string, enum: [discount_costs]}
        from: {type: string, format: date}
        to: {type: string, format: date}
        time_zone: {type: string}
        currency: {type: string}
        data: {type: array, items: {$ref: '#/components/schemas/CampaignCost'}, description: 'The dearest first. A last row without a campaign has codes that belong to none, and campaigns that were deleted.'}
        total: {$ref: '#/components/schemas/DiscountSums'}
        as_of: {type: string, format: date-time}
    CampaignCost:
      description: 'What the discounts of one campaign have cost.'
      type: object
      required: [discount_amount, discount_returned_amount, cost_amount]
      properties:
        campaign_id: {type: string}
        campaign: {type: string}
        discount_amount: {type: integer}
        discount_returned_amount: {type: integer}
        cost_amount: {type: integer}
    DiscountSums:
      description: 'cost_amount is discount_amount less discount_returned_amount.'
      type: object
      required: [discount_amount, discount_returned_amount, cost_amount]
      properties:
        discount_amount: {type: integer}
        discount_returned_amount: {type: integer}
        cost_amount: {type: integer}
    OrderChanged:
      description: 'A change of a redeemed order, or a return of its goods. The amounts are those of the answer to it.'
      type: object
      required: [date, redemption_id, difference_due, credits_due, object]
      properties:
        date: {type: string, format: date-time}
        redemption_id: {type: string, description: 'What the order has redeemed anew, or the return.'}
        difference_due: {type: integer}
        credits_due: {type: integer}
        reason: {type: string}
        items_before: {type: array, items: {$ref: '#/components/schemas/OrderItem'}, description: 'The lines of the order before the change.'}
        items: {type: array, items: {$ref: '#/components/schemas/OrderItem'}, description: 'Its lines after the change.'}
        object: {type: string, enum: [order_change, order_return]}
    OrderChangedList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/OrderChanged'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    CardReplacement:
      description: 'CardReplacement is the body of POST /v1/vouchers/{code}/replacement.'
      type: object
      properties:
        reason: {type: string, maxLength: 500, description: 'It stands in the ledgers of both cards.'}
    EventWhy:
      description: 'Why something happened to a code. Only its timeline has it, for who may read the ledger or the redemptions.'
      type: object
      properties:
        reason: {type: string}
        cause: {type: string, enum: [SALE, SALE_CANCELED, GOODWILL, REPLACEMENT]}
        order_id: {type: string}
        order_source_id: {type: string}
        other_voucher_id: {type: string}
        return_id: {type: string, description: 'The return that says which goods came back. GET /v1/redemptions/{redemptionId} reads it.'}
    Transaction:
      description: 'Transaction is an entry of a card''s ledger. Their amounts sum up to the balance.'
      type: object
      required: [campaign_id, created_at, details, id, reason, related_transaction_id, source, source_id, type, voucher_id]
      properties:
        id: {type: string}
        source_id: {type: [string, 'null']}
        voucher_id: {type: string}
        campaign_id: {type: [string, 'null']}
        source: {type: [string, 'null']}
        reason: {type: [string, 'null']}
        type: {type: string, enum: [CREDITS_ADDITION, CREDITS_REMOVAL, CREDITS_REDEMPTION, CREDITS_REFUND, POINTS_ADDITION, POINTS_REMOVAL, POINTS_REDEMPTION, POINTS_REFUND, POINTS_ACCRUAL, POINTS_EXPIRATION]}
        details: {$ref: '#/components/schemas/TransactionDetails'}
        related_transaction_id: {type: [string, 'null']}
        created_at: {type: string, format: date-time}
        by: {$ref: '#/components/schemas/Actor'}
    TransactionDetails:
      description: 'TransactionDetails say what moved the money.'
      type: object
      required: [balance]
      properties:
        balance: {$ref: '#/components/schemas/TransactionBalance'}
        order: {$ref: '#/components/schemas/OrderRef'}
        redemption: {$ref: '#/components/schemas/IDRef'}
        rollback: {$ref: '#/components/schemas/IDRef'}
        earning_rule: {$ref: '#/components/schemas/IDRef', description: 'The rule by which an order earned points.'}
        branch: {type: string, description: 'An addition to the Voucherify API, on the page of a customer. The name of the branch in which the card has paid.'}
        reward: {type: string, description: 'An addition to the Voucherify API, on the page of a customer. The name of what points have bought.'}
        cause: {type: string, enum: [SALE, SALE_CANCELED, GOODWILL, REPLACEMENT], description: 'An addition to the Voucherify API. Why the money on a gift card was changed, where that is known.'}
        other_voucher: {$ref: '#/components/schemas/IDRef'}
    TransactionBalance:
      description: 'TransactionBalance is the change and what stood after it, in minor units or points.'
      type: object
      required: [amount, balance, object, related_object, total, type]
      properties:
        type: {type: string, enum: [gift_voucher, loyalty_card]}
        total: {type: integer}
        amount: {type: integer}
        points: {type: integer, description: 'amount once more, as loyalty cards name it.'}
        object: {type: string, const: balance}
        balance: {type: integer}
        operation_type: {type: string}
        related_object: {$ref: '#/components/schemas/ObjectRef'}
        debt: {type: integer, description: 'The debt of the card after this entry. A credit to a card with debt is followed by an entry that repays it.'}
        debt_change: {type: integer, description: 'How much debt this entry added. Negative for a repayment.'}
    OrderRef:
      description: 'OrderRef points at an order.'
      type: object
      required: [id, source_id]
      properties:
        id: {type: string}
        source_id: {type: [string, 'null']}
    IDRef:
      description: 'IDRef points at something by its id.'
      type: object
      required: [id]
      properties:
        id: {type: string}
    Accepted:
      description: 'Accepted is the 202 answer of a request that became a job.'
      type: object
      required: [async_action_id]
      properties:
        async_action_id: {type: string}
        replayed: {type: boolean, description: 'An addition to the Voucherify API. The request had been accepted before, and the job is that one.'}
        warning: {type: string, description: 'An addition to the Voucherify API. The codes are short for their number.'}
        metadata_columns: {type: array, items: {type: string}, description: 'An addition: the columns of an imported CSV file that are kept as metadata.'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'An addition: what is open about an imported file.'}
        notes: {type: array, items: {type: string}, description: 'An addition: how an imported file was read, where that is not plain.'}
        campaigns: {type: array, items: {$ref: '#/components/schemas/CampaignMade'}, description: 'An addition: the campaigns that an import has made for its codes.'}
    CampaignMade:
      description: 'CampaignMade names a new campaign.'
      type: object
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: string}
    ImportReport:
      description: 'ImportReport says how a file is understood and what would come of it.'
      type: object
      required: [codes_count, columns, first, format, metadata_columns, money, notes, object, points, refused, rejected_count, rejects, rows_count, unlimited_count, uses_left]
      properties:
        object: {type: string, enum: [import_report]}
        format: {type: string, enum: [csv, json]}
        from: {type: string, description: 'The program that wrote the file.'}
        notes: {type: array, items: {type: string}, description: 'How the file was read: its encoding, what was left out, the unit of its money.'}
        columns: {type: array, items: {$ref: '#/components/schemas/ImportColumn'}}
        metadata_columns: {type: array, items: {type: string}}
        rows_count: {type: integer}
        codes_count: {type: integer, description: 'How many of the rows would become codes.'}
        uses_left: {type: integer, description: 'How often all codes together could be redeemed, apart from those without a limit.'}
        unlimited_count: {type: integer, description: 'Codes without a limit.'}
        points: {type: integer, description: 'On all loyalty cards.'}
        money: {type: array, items: {$ref: '#/components/schemas/ImportMoney'}}
        campaigns: {type: array, items: {$ref: '#/components/schemas/ImportCampaign'}, description: 'Where the codes go; absent for codes that stand alone.'}
        first: {type: array, items: {$ref: '#/components/schemas/VoucherCreate'}, description: 'The first rows as they will be.'}
        objects: {type: array, items: {type: object}, description: 'The same of a file of customers, products, SKUs or orders.'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'What could change what the codes are worth, and nobody has answered.'}
        answered: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'What the request, or an earlier one, has answered.'}
        inactive_count: {type: integer, description: 'How many of the codes are switched off.'}
        review: {type: array, items: {$ref: '#/components/schemas/ImportRow'}, description: 'The first 100 rows of a table of codes that have a remark or a correction, or would be rejected.'}
        differing: {$ref: '#/components/schemas/ImportDiffering'}
        losses: {type: array, items: {$ref: '#/components/schemas/ImportLoss'}, description: 'Each column that codes of a table would come without, unless `skip` leaves these codes out.'}
        rejected_count: {type: integer}
        rejects: {type: array, items: {$ref: '#/components/schemas/ImportReject'}, description: 'Each kind of row that would not become a code, the most frequent first.'}
        refused: {type: array, items: {type: string}, description: 'Why nothing of the file would be imported, and what to say or to change. Empty for a file that would be.'}
    ImportRow:
      description: 'ImportRow is a row that somebody may want to correct.'
      type: object
      required: [line]
      properties:
        line: {type: integer}
        code: {type: string}
        doubt: {type: string, description: 'Why the code may be worth something else than the list means.'}
        loses: {type: array, items: {$ref: '#/components/schemas/ImportLost'}, description: 'All that its code would come without.'}
        remark: {type: string}
        rejected: {type: string, description: 'Why it would not become a code.'}
        as: {$ref: '#/components/schemas/VoucherCreate'}
        money: {type: string, description: 'What the card has left, or the discount takes off: 12.50 EUR.'}
        least: {type: string, description: 'The least that an order must cost.'}
        most: {type: string, description: 'The most that the discount takes off.'}
        first_order: {type: boolean}
        with: {type: array, items: {type: string}, description: 'Products of which an order must have one.'}
        without: {type: array, items: {type: string}, description: 'Products and collections that an order must not have.'}
        only: {type: array, items: {type: string}, description: 'Those that must have each item of an order.'}
        segments: {type: array, items: {type: string}, description: 'Those of which a customer must be in one.'}
        except: {type: array, items: {type: string}, description: 'Products and collections that the discount is not for.'}
        first_day: {type: string, description: 'In the time zone of its campaign or project: 2027-01-31.'}
        last_day: {type: string}
    ImportQuestion:
      description: 'ImportQuestion asks what a list does not tell, and what could change what its codes are worth.'
      type: object
      required: [answers, id, kind, text]
      properties:
        id: {type: string, description: 'Four digits. They follow from the column and the answers, and stay when the counts change.'}
        kind: {type: string, enum: [column, worth, secret, state, filled, person, day, number, limit, type, remarks, common, amounts, dates, balance, twice, gives, kind, zero, limited, minus]}
        column: {type: string}
        text: {type: string}
        values: {type: array, items: {$ref: '#/components/schemas/ImportValue'}, description: 'All that the column has, or some samples. Those of a secret are never told.'}
        answers: {type: array, items: {$ref: '#/components/schemas/ImportChoice'}}
        answer: {type: string, description: 'The one that was given, as the parameter answers takes it.'}
        stops: {type: boolean, description: 'While it is open, it stops an import in a project with questions_stop_imports.'}
        remembered: {type: boolean, description: 'It was given with an earlier list.'}
        digits: {type: integer, description: 'How many the cells of a secret have, if they are numbers of one length.'}
        supposes: {type: string, description: 'The first amount of the list, where the sums of the answers suppose that it is on a gift card.'}
        rows: {type: integer, description: 'How many codes it concerns, where values has the first of them.'}
        more: {type: array, items: {$ref: '#/components/schemas/ImportChoice'}, description: 'The other meanings that the column can be given. One that is chosen stands in answers.'}
    ImportValue:
      description: 'ImportValue is what stands in some rows of a column; an empty text is nothing.'
      type: object
      required: [rows, value]
      properties:
        value: {type: string}
        rows: {type: integer}
        line: {type: integer, description: 'Of the first of them.'}
        code: {type: string, description: 'Of that row, where single rows are shown.'}
        new: {type: boolean, description: 'The answer that is remembered does not cover it.'}
    ImportChoice:
      description: 'ImportChoice is an answer that can be given.'
      type: object
      required: [id, means, text]
      properties:
        id: {type: string, description: 'A letter.'}
        text: {type: string}
        means: {type: string, description: 'note, nothing, pin, values, filled, empty, skip, addressed, percent_off, amount_off, card, discount, free_shipping, once, unlimited, ask, a unit of money, an order of dates, or the name of a column in the docs.'}
        column: {type: string, description: 'The column that it chooses.'}
        value: {type: string, description: 'The value that it chooses, or what the sample is by it.'}
        samples: {type: array, items: {type: string}}
        several: {type: boolean, description: 'It can be given together with others that say so.'}
        rows: {type: integer, description: 'Those whose codes work by it.'}
        money: {type: string, description: 'What is left on their gift cards, where that is known.'}
        spendable: {type: array, items: {type: string}, description: 'What all gift cards of the list could pay by it and the answers so far; one sum for each unit while that of money is open. A dry run of a short list tells it, where the answers differ in that.'}
        units: {type: array, items: {$ref: '#/components/schemas/ImportUnit'}, description: 'For each of two sums, the answer about the unit of money by which it holds.'}
    ImportUnit:
      description: 'ImportUnit is an answer to a question that another answer would bring.'
      type: object
      required: [answer, value]
      properties:
        answer: {type: string, description: 'As the parameter answers takes it.'}
        value: {type: string, description: 'What the first amount is by it: 25.00 EUR.'}
    Given:
      description: 'Given is what a shop has taken off an order for one code, in minor units.'
      type: object
      required: [amount]
      properties:
        amount: {type: integer, minimum: 0}
        items: {type: array, maxItems: 500, items: {type: integer, minimum: 0}, description: 'The part of amount for each item of the order, in their order. The rest is off what no item names. Without it amount is shared as a discount is.'}
    BeyondLimit:
      description: 'BeyondLimit is what a shop has given for a code, and what could not be redeemed afterwards.'
      type: object
      required: [amount, code, created_at, currency, given_amount, id, key, message, object, order_source_id, related_object_type, status, updated_at]
      properties:
        id: {type: string}
        object: {type: string, const: sold_beyond_limit}
        order_source_id: {type: string}
        has_order: {type: boolean, description: 'For members of the team: an order of that number is known. A refused request makes none.'}
        code: {type: string, description: 'As the shop has named it: a code, or the id of a promotion tier.'}
        related_object_type: {type: string, enum: [voucher, promotion_tier]}
        currency: {type: string}
        given_amount: {type: integer, minimum: 0, description: 'All that the shop gave.'}
        amount: {type: integer, minimum: 0, description: 'The part of it that is no redemption.'}
        key: {type: string, description: 'Of the refusal, or of why the code was skipped.'}
        message: {type: string}
        details: {type: string}
        status: {type: string, enum: [OPEN, DONE], description: 'DONE once somebody has dealt with it.'}
        sold_at: {type: string, format: date-time}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    BeyondLimitUpdate:
      description: 'BeyondLimitUpdate is the body of PUT /v1/sold-beyond-limit/{entryId}.'
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [OPEN, DONE]}
    BeyondLimitList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/BeyondLimit'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    ImportAnswer:
      description: 'ImportAnswer is an answer that a project remembers, so that the next list is not asked again.'
      type: object
      required: [column, kind, list, means]
      properties:
        id: {type: string}
        list: {type: string, enum: [codes, customers, products, skus]}
        kind: {type: string, description: 'Of the question.'}
        column: {type: string}
        means: {type: string, description: 'As in ImportChoice.'}
        works: {type: array, items: {type: string}, description: 'The values under which codes work, or the word for a kind of code, in small letters.'}
        'off': {type: array, items: {type: string}, description: 'Those under which they are switched off.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: import_answer}
    ImportAnswerList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ImportAnswer'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
    ImportCampaign:
      description: 'ImportCampaign is a campaign that codes of a file go to.'
      type: object
      required: [name]
      properties:
        name: {type: string}
        id: {type: string, description: 'Of a campaign that is there.'}
        codes_count: {type: integer}
        create: {$ref: '#/components/schemas/CampaignCreate'}
    ImportColumn:
      description: 'ImportColumn is how a column was understood.'
      type: object
      required: [name]
      properties:
        name: {type: string}
        field: {type: string, description: 'What it says of a code. Absent for a column that says nothing.'}
        form: {type: string, description: 'How its cells are read, where they could be read in several ways.'}
        example: {type: string, description: 'One of its first cells, in a dry run of a table of codes. Secrets, and columns that are left out, have none.'}
    ImportMoney:
      description: 'ImportMoney sums up amounts of one kind in one currency, written like 12.50 EUR.'
      type: object
      required: [count, largest, of, smallest]
      properties:
        of: {type: string, enum: [gift_cards, discounts]}
        count: {type: integer}
        smallest: {type: string}
        largest: {type: string}
        sum: {type: string, description: 'Of gift cards.'}
        spendable: {type: string, description: 'The part of the sum on cards that are neither switched off nor ended; absent where that is all.'}
        inactive: {type: string, description: 'The part of the sum on cards that are switched off.'}
    ImportDiffering:
      description: 'ImportDiffering are the rows that say something else than their code, which an import does not change.'
      type: object
      required: [first, rows_count]
      properties:
        rows_count: {type: integer}
        first: {type: array, items: {$ref: '#/components/schemas/ImportDifference'}, description: 'All differences of the first 50 rows. A job keeps as many as it has room for.'}
    ImportDifference:
      description: 'ImportDifference is one thing in which a row is not as its code.'
      type: object
      required: [code, row, stays, what]
      properties:
        code: {type: string}
        what: {type: string, enum: [balance, active, first_day, last_day, limit, per_customer, used, gives, conditions, campaign, holder, holder_only, schedule]}
        row: {type: string, description: 'What the row says, as people write it: 12.50 EUR, 10% off, 2027-01-31.'}
        stays: {type: string, description: 'What the code has, by itself or by its campaign; ∞ for none.'}
        voucher_id: {type: string, description: 'Absent for a code that is not there yet: it stays as an earlier row of the file has it.'}
    ImportedFile:
      description: 'ImportedFile is what a job keeps of its file of codes.'
      type: object
      properties:
        name: {type: string, description: 'As the form called it.'}
        code: {type: string, description: 'The first one.'}
        differing: {$ref: '#/components/schemas/ImportDiffering'}
        losses: {type: array, items: {$ref: '#/components/schemas/ImportLoss'}, description: 'The conditions that codes came without. Their rows have a line and a code.'}
    ImportLost:
      description: 'ImportLost is what a code cannot bring along.'
      type: object
      required: [column, reason]
      properties:
        column: {type: string, description: 'As `drop` and `skip` take it.'}
        reason: {type: string}
    ImportLoss:
      description: 'ImportLoss has the codes that one answer is about. A code stands in each loss that it has.'
      type: object
      required: [codes_count, column, reason, rows]
      properties:
        column: {type: string, description: 'As `drop` and `skip` take it.'}
        reason: {type: string}
        accepted: {type: boolean, description: 'The request drops the column.'}
        codes_count: {type: integer, description: 'How many codes come without it once all losses are accepted.'}
        rows: {type: array, items: {$ref: '#/components/schemas/ImportRow'}, description: 'The first 1,000 of them as they then are, and rows that are `rejected` anyway. A job keeps as many as it has room for.'}
    ImportReject:
      description: 'ImportReject is one kind of row that is not created, with an example.'
      type: object
      required: [count, details, reason, row]
      properties:
        count: {type: integer}
        row: {type: integer, description: 'Of the example. The header does not count.'}
        line: {type: integer, description: 'Of that row, in a table of codes.'}
        code: {type: string}
        reason: {type: string, description: 'An error key, or left_out for a sum, and for a row that an answer or a correction leaves out.'}
        details: {type: string}
    CodeFields:
      description: 'CodeFields are what one request changes of many codes.'
      type: object
      properties:
        active: {type: boolean}
        start_date: {type: [string, 'null'], format: date-time, description: 'An instant, or a day.'}
        expiration_date: {type: [string, 'null'], format: date-time, description: 'An instant, or a day, which counts whole.'}
        redemption: {$ref: '#/components/schemas/RedemptionLimitEdit'}
    MatchingChange:
      description: 'One change for all codes that match.'
      type: object
      properties:
        filters: {type: object, description: 'Conditions as in the parameter filters of the list of codes.'}
        search: {type: string, description: 'As in the list of codes.'}
        campaign_id: {type: string, description: 'The id or the name of a campaign.'}
        all: {type: boolean, description: 'All codes of the project are meant. Required where nothing else says which.'}
        change: {$ref: '#/components/schemas/CodeFields'}
        delete: {type: boolean, description: 'In place of change.'}
        selection: {type: string, description: 'That of a preview: the request is refused when other codes match by now.'}
    MatchingPreview:
      description: 'MatchingPreview says what a change of all codes that match would do.'
      type: object
      required: [changed, matched, object, selection, with_balance]
      properties:
        matched: {type: integer}
        changed: {type: integer, description: 'Those of them that are not so already.'}
        with_balance: {type: integer, description: 'Those of the changed that are cards with something on them.'}
        selection: {type: string}
        object: {type: string, const: matching_preview}
    AsyncAction:
      description: 'AsyncAction is a job and how far it is.'
      type: object
      required: [created_at, id, object, operation_status, processing_time, progress, status, type]
      properties:
        id: {type: string}
        type:
          type: string
          enum: [CAMPAIGN.VOUCHERS_IMPORT, CAMPAIGN.VOUCHERS_IMPORT_CSV, CAMPAIGN.VOUCHERS_UPDATE, CAMPAIGN.VOUCHERS_DELETE, CAMPAIGN.VOUCHERS_GENERATE, CAMPAIGNS.METADATA_KEY_PURGE, CUSTOMERS.IMPORT_CSV, CUSTOMERS.BULK_UPDATE, CUSTOMERS.METADATA_UPDATE, CUSTOMERS.METADATA_KEY_PURGE, PRODUCTS.BULK_UPDATE, PRODUCTS.METADATA_UPDATE, PRODUCTS.METADATA_KEY_PURGE, PRODUCTS.IMPORT_CSV, SKUS.IMPORT_CSV, VOUCHERS.IMPORT, VOUCHERS.IMPORT_CSV, VOUCHERS.BULK_UPDATE, VOUCHERS.METADATA_UPDATE, VOUCHERS.METADATA_KEY_PURGE, ORDERS.IMPORT, ORDERS.METADATA_KEY_PURGE]
          description: 'What the job does. Strict clients refuse other types than these.'
        status: {type: string, enum: [ENQUEUED, IN_PROGRESS, DONE, FAILED]}
        operation_status: {type: string, enum: [SUCCESS, FAILED, UNKNOWN], description: 'UNKNOWN as long as the job runs.'}
        progress: {type: integer, minimum: 0, maximum: 100, description: 'The done part in percent, from what is applied.'}
        processing_time: {type: integer, description: 'In milliseconds since the job began.'}
        waits_for: {type: string, description: 'Ours: what keeps a job from going on, such as a full disk.'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'Ours: what nobody had answered about the file of an import. Samples of cells are left out.'}
        can_undo: {type: boolean, description: 'Ours: POST /v1/async-actions/{id}/undo takes back what the job has done.'}
        file: {$ref: '#/components/schemas/ImportedFile', description: 'Ours: what tells an import of codes from others.'}
        undone_at: {type: string, format: date-time, description: 'Ours: when a job that took back the codes of this one was done.'}
        pins_until: {type: string, format: date-time, description: 'Ours: until then GET /v1/async-actions/{id}/pins.csv has the PINs that the job has drawn.'}
        campaign: {type: string, description: 'Ours: the name of the campaign that the job is about. It has none if there are several.'}
        cancelled_at: {type: string, format: date-time, description: 'Ours: when somebody cancelled the job. It is FAILED a moment later, unless nothing was left to do.'}
        result: {$ref: '#/components/schemas/AsyncResult'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: async_action}
    ExportList:
      type: object
      required: [object, data_ref, total, has_more, exports]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: exports}
        total: {type: integer}
        total_is_estimate: {type: boolean}
        has_more: {type: boolean}
        next_cursor: {type: string}
        exports: {type: array, items: {$ref: '#/components/schemas/Export'}}
    ExportCreate:
      description: 'ExportCreate says what to write to a file.'
      type: object
      properties:
        exported_object: {type: string, enum: [voucher, redemption, customer, voucher_transactions, publication, order, product, sku, points_expiration], description: 'Required in POST /v1/exports.'}
        parameters: {$ref: '#/components/schemas/ExportParameters'}
        format: {type: string, enum: [csv, jsonl], description: 'An addition to the Voucherify API. jsonl has one JSON object a line.'}
        amounts: {type: string, enum: [minor, major], description: 'An addition to the Voucherify API. The unit of amounts in CSV: major writes 12.50, minor 1250, which is the default.'}
        free_codes: {type: boolean, description: 'An addition to the Voucherify API. Of the codes of parameters.campaign_id only those that nobody has, and that no file keeps.'}
        keep_codes: {type: boolean, description: 'An addition to the Voucherify API. As free_codes, and they are not handed out any more.'}
        purpose: {type: string, maxLength: 500, description: 'What the codes are kept for.'}
        single_use_only: {type: boolean, description: 'An addition to the Voucherify API. Discount codes that work more than once stay out.'}
        kept_id: {type: string, maxLength: 255, description: 'A file for which codes are kept: it is made again, with those that are still unused.'}
    ExportParameters:
      description: 'ExportParameters say what is in the file.'
      type: object
      properties:
        order: {type: string, description: 'The field to sort by, with - in front for descending.'}
        fields: {type: array, items: {type: string}, description: 'The columns.'}
        filters: {type: object, description: 'Conditions as in the parameter filters of lists.'}
        campaign_id: {type: string, description: 'The id or the name of a campaign.'}
    Export:
      description: 'Export is a file that was asked for.'
      type: object
      required: [channel, created_at, exported_object, format, id, object, parameters, result, rows, status, user_id]
      properties:
        id: {type: string}
        object: {type: string, const: export}
        created_at: {type: string, format: date-time}
        status: {type: string, enum: [SCHEDULED, IN_PROGRESS, DONE, ERROR]}
        channel: {type: string}
        exported_object: {type: string}
        parameters: {$ref: '#/components/schemas/ExportParameters'}
        result: {oneOf: [{$ref: '#/components/schemas/ExportResult'}, {type: 'null'}]}
        user_id: {type: [string, 'null']}
        format: {type: string, enum: [csv, jsonl]}
        rows: {type: integer, description: 'How many objects are in the file.'}
        reason: {type: string, description: 'Why the status is ERROR.'}
        kept_id: {type: string, description: 'Names the file among those for which its campaign keeps codes.'}
        kept: {type: boolean, description: 'The campaign still keeps the codes of this file.'}
        campaign: {type: string, description: 'The name of the campaign that the file is of, while that is there.'}
        purpose: {type: string, description: 'What the file was made for.'}
    Releases:
      description: 'Releases say what a second person has to release. A bound that is null asks for nobody.'
      type: object
      required: [budget_above, campaigns, card_above, codes_above]
      properties:
        campaigns: {type: boolean, description: 'A campaign that starts, and one that runs and is to give more.'}
        budget_above: {type: [integer, 'null'], description: 'A budget that is set or raised above this amount, or taken away.'}
        card_above: {type: [integer, 'null'], description: 'A gift card that would have more than this amount.'}
        codes_above: {type: [integer, 'null'], description: 'One change of more codes than these.'}
    ReleasesUpdate:
      description: 'ReleasesUpdate changes those that it names; null switches one off. To ask for more takes two owners or admins, and to ask for less a release.'
      type: object
      properties:
        campaigns: {type: [boolean, 'null']}
        budget_above: {type: [integer, 'null'], minimum: 0}
        card_above: {type: [integer, 'null'], minimum: 0}
        codes_above: {type: [integer, 'null'], minimum: 0}
    Request:
      description: 'Request is something that one person has asked for, and another one decides.'
      type: object
      required: [about, asked_by, changes, created_at, id, kind, may_decide, mine, object, status]
      properties:
        id: {type: string}
        object: {type: string, const: request}
        status: {type: string, enum: [waiting, released, done, failed, declined, withdrawn, stale, expired]}
        kind: {type: string, enum: [campaign, budget, card, codes, setting, file]}
        about: {$ref: '#/components/schemas/RequestAbout'}
        changes: {type: array, items: {$ref: '#/components/schemas/RequestChange'}}
        codes_count: {type: integer, description: 'How many codes it concerns.'}
        money: {type: integer, description: 'What comes onto cards, in minor units.'}
        currency: {type: string}
        reason: {type: string}
        asked_by: {$ref: '#/components/schemas/Actor'}
        asked_as: {$ref: '#/components/schemas/Actor'}
        mine: {type: boolean, description: 'Who reads it has asked.'}
        may_decide: {type: boolean, description: 'It waits, and who reads it can release it.'}
        decided_by: {$ref: '#/components/schemas/Actor'}
        decided_at: {type: string, format: date-time}
        answer: {type: string, description: 'Why it was declined, or could not be carried out.'}
        result_id: {type: string, description: 'What came of it: a campaign, a voucher, an async action, an export.'}
        kept_id: {type: string, description: 'Names a file that was given among those for which its campaign keeps codes.'}
        send_again: {type: boolean, description: 'It came with a file, which is not kept. Once it is released, who asked sends the same file again.'}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time, description: 'Until when it waits, or its file can be loaded or sent.'}
    RequestAbout:
      description: 'RequestAbout names a campaign, a card by the end of its code, or the project. What is not there yet has no id.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [campaign, voucher, project]}
        id: {type: string}
        name: {type: string}
    RequestChange:
      description: 'RequestChange is what becomes of a field. What is not there before, or afterwards, is left out.'
      type: object
      required: [field]
      properties:
        field: {type: string}
        before: {}
        after: {}
    Requests:
      description: 'Requests are those of a project that somebody may see, the newest first.'
      type: object
      required: [data, deciders, object]
      properties:
        object: {type: string, const: requests}
        data: {type: array, items: {$ref: '#/components/schemas/Request'}}
        deciders: {type: array, items: {$ref: '#/components/schemas/Actor'}, description: 'The owners and admins, but for who reads.'}
    FileRequest:
      description: 'FileRequest asks for a file of the free codes of a campaign.'
      type: object
      required: [campaign_id]
      properties:
        campaign_id: {type: string, maxLength: 255}
        reason: {type: string, maxLength: 500}
        keep_codes: {type: boolean, description: 'Once the file is given, its codes are not handed out any more.'}
        with_many_uses: {type: boolean, description: 'The file has codes that work more than once, though those of the campaign work once.'}
    RequestDecline:
      description: 'RequestDecline says why not.'
      type: object
      properties:
        reason: {type: string, maxLength: 500}
    KeptCodes:
      description: 'KeptCodes says which codes of a campaign are kept for files.'
      type: object
      required: [files, free_count, free_of_many_uses_count, kept_count, object, taken_count]
      properties:
        object: {type: string, const: kept_codes}
        free_count: {type: integer, description: 'They may be handed out.'}
        kept_count: {type: integer}
        taken_count: {type: integer, description: 'With customers, used, switched off or over.'}
        files: {type: array, items: {$ref: '#/components/schemas/KeptFile'}}
        free_most_amount: {type: integer, description: 'The most that the free codes can cost, in minor units. Absent: nothing bounds it.'}
        free_of_many_uses_count: {type: integer, description: 'How many of the free codes work more than once.'}
        single_use: {type: boolean, description: 'The codes of the campaign work once, unless one has a number of its own.'}
        single_use_most_amount: {type: integer, description: 'With single_use: free_most_amount without the codes that work more than once.'}
        of_many_uses: {type: array, items: {$ref: '#/components/schemas/CodeOfManyUses'}, description: 'Up to five of them that have a number of uses of their own.'}
    CodeOfManyUses:
      description: 'CodeOfManyUses is a code that works more than once.'
      type: object
      required: [id]
      properties:
        id: {type: string}
        code_last_four: {type: string}
        uses_count: {type: integer, description: 'Absent: no limit.'}
    KeptSpan:
      description: 'KeptSpan is a time after one instant, and up to another.'
      type: object
      required: [until]
      properties:
        after: {type: string, format: date-time}
        until: {type: string, format: date-time}
    KeptFile:
      description: 'KeptFile is a file for which codes are kept.'
      type: object
      required: [codes_count, codes_made, created_at, id]
      properties:
        first_codes_count: {type: integer, description: 'How many codes it had when it was made.'}
        single_use_only: {type: boolean, description: 'It has no codes that work more than once.'}
        codes_made: {type: array, items: {$ref: '#/components/schemas/KeptSpan'}, description: 'When its codes were made. Those of them that nobody has or has used are the kept ones.'}
        id: {type: string}
        purpose: {type: string}
        codes_count: {type: integer, description: 'How many of them nobody has used so far.'}
        by: {$ref: '#/components/schemas/Actor'}
        created_at: {type: string, format: date-time}
    ExportResult:
      description: 'ExportResult is where the file is.'
      type: object
      required: [bytes, url]
      properties:
        url: {type: string}
        bytes: {type: integer}
    AsyncResult:
      description: 'AsyncResult counts what a job did: requested = done + failed once it is over.'
      type: object
      required: [done_count, failed, failed_count]
      properties:
        message: {type: string}
        requested_count: {type: integer}
        done_count: {type: integer}
        failed_count: {type: integer}
        failed: {type: array, items: {$ref: '#/components/schemas/AsyncFailure'}}
        failed_truncated: {type: boolean, description: 'An addition to the Voucherify API. failed shows only the first of them.'}
    AsyncFailure:
      description: 'AsyncFailure is one row that was not done.'
      type: object
      required: [reason]
      properties:
        code: {type: string}
        row: {type: integer}
        reason: {type: string}
    OAuthTokenState:
      description: 'OAuthTokenState says whether a bearer token opens. Of one that is not active it says nothing else.'
      type: object
      required: [active]
      properties:
        active: {type: boolean}
        access_token: {type: string}
        token_type: {type: string}
        expires_in: {type: integer}
        expires_at: {type: integer}
        client_id: {type: string}
        scope: {type: string}
    OAuthToken:
      description: 'OAuthToken is the answer of POST /v1/oauth/token.'
      type: object
      required: [access_token, client_id, expires_at, expires_in, scope, token_type]
      properties:
        access_token: {type: string}
        token_type: {type: string, const: Bearer}
        expires_in: {type: integer, description: 'In seconds.'}
        expires_at: {type: integer, description: 'In seconds since 1970.'}
        client_id: {type: string, description: 'The application id of the key.'}
        scope: {type: string}
    OAuthError:
      description: 'OAuthError is the answer to a token request that is refused, in the shape of RFC 6749 section 5.2, with this API''s fields beside it.'
      type: object
      required: [code, error, key, message, outcome]
      properties:
        error: {type: string}
        error_description: {type: string}
        code: {type: integer, description: 'The HTTP status.'}
        key: {type: string, description: 'One of the keys in docs/errors; programs branch on it.'}
        message: {type: string, description: 'A sentence for people; it may change between versions.'}
        details: {type: string, description: 'Particular to this case.'}
        request_id: {type: string, description: 'The X-Request-Id of the answer.'}
        resource_id: {type: string, description: 'Together with resource_type, what the error is about.'}
        resource_type: {type: string}
        outcome: {type: string, description: 'Not_done: nothing happened and nothing will. unknown: it may have happened; ask again with the same key.'}
        field: {type: string, description: 'The path of the offending field in the request.'}
        limit_scope: {$ref: '#/components/schemas/LimitScope'}
        limit_period: {$ref: '#/components/schemas/LimitPeriod'}
        limit_measure: {type: string}
        validation_rule_id: {type: string}
        rule_key: {type: string}
        shopper_message: {type: string}
        lacks: {$ref: '#/components/schemas/Lacks'}
    APIKey:
      description: 'APIKey is a server key. app_token is shown once, by the answer that made it.'
      type: object
      required: [app_id, created_at, id, object, role]
      properties:
        id: {type: string}
        app_id: {type: string}
        app_token: {type: string}
        name: {type: string}
        role: {type: string}
        scopes: {type: array, items: {type: string}, description: 'The areas that the key is for; absent means all that its role may do.'}
        networks: {type: array, items: {type: string}, description: 'The networks that the key opens from; absent means everywhere.'}
        created_at: {type: string, format: date-time}
        revoked_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        legacy_rights: {type: boolean, description: 'The key keeps the wider rights that its scopes had in v1.1.0. Only present in lists.'}
        maker_id: {type: string, description: 'The member of the team who has made the key, where that is known. Only lists have it.'}
        last_used_at: {type: string, format: date-time, description: 'The beginning of the hour in which the key was used last. Only lists have it.'}
        object: {type: string, const: api_key}
    Project:
      description: 'Project is the tenant that a key belongs to.'
      type: object
      required: [cancel_rolls_back, card_sales_a_day, case_sensitive, created_at, currency, defaults, email_identity, evaluation, goodwill_a_day, id, idempotency_source, name, not_goods, object, public_keys, questions_stop_imports, releases, rollback_window_seconds, sessions_per_customer, sessions_take_over, stacking_rules, time_zone]
      properties:
        id: {type: string}
        name: {type: string}
        currency: {type: string, description: 'ISO 4217, fixed when the project is made.'}
        case_sensitive: {type: boolean, description: 'Whether codes differ by case, fixed when the project is made.'}
        defaults: {type: string, enum: [scrip, voucherify], description: 'Whose defaults hold where a request says nothing.'}
        email_identity: {type: string, enum: [address, mailbox], description: 'Which e-mail addresses are one customer: those that are the same but for letter case, or those whose mail ends up in one mailbox (without +tag and the dots of Gmail).'}
        idempotency_source: {type: string, enum: [header, tracking_id, order.source_id, order], description: 'What makes a redemption the same one, sent again. order, as new projects have it: a discount code is redeemed once for an order, and points are spent once for the same reward, whatever the Idempotency-Key. The others are for requests without that header. order.source_id: a voucher is redeemed once for an order, as long as the redemption is kept.'}
        cancel_rolls_back: {type: boolean, description: 'An order whose status becomes CANCELED gives back what was redeemed on it.'}
        rollback_window_seconds: {type: [integer, 'null'], description: 'How long a redemption may be rolled back; null is without end.'}
        time_zone: {type: string, description: 'An IANA name: by its clocks the days, weeks and months of limits are counted, where a campaign has no other.'}
        sessions_per_customer: {type: integer, description: 'How many sessions one customer may have open.'}
        goodwill_a_day: {type: [integer, 'null'], description: 'How much goodwill each member of support may put on gift cards in a day, in minor units; null is nothing.'}
        questions_stop_imports: {type: boolean, description: 'A list with open questions is not imported until they are answered.'}
        display_name: {type: string, description: 'What customers and the team call the shop.'}
        card_sales_a_day: {type: [integer, 'null'], description: 'For how much each key or member who may not change balances may sell gift cards in a day, in minor units; null is nothing.'}
        evaluation: {type: integer, minimum: 1, description: 'The default evaluation of new discounts; see Discount. From 3 on, an offer that can never apply, and an offer or return with an unsupported limiting field, is rejected instead of accepted with a notice.'}
        not_goods: {$ref: '#/components/schemas/NotGoods'}
        stacking_rules: {$ref: '#/components/schemas/StackingRules'}
        public_keys: {$ref: '#/components/schemas/PublicKeys'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: project}
        compatibility: {type: string, enum: [v1.1.0, v1.2.0], description: 'The release whose behaviour the project has where the two differ. Initially the release that last served it.'}
        sessions_take_over: {type: boolean, description: 'A session takes over what others of the same customer have reserved, unless these are being paid.'}
        releases: {$ref: '#/components/schemas/Releases'}
    NotGoods:
      description: 'An addition to the Voucherify API. NotGoods are lines of orders that no discount of goods touches, by the name that the shop gives them as product, SKU or source id.'
      type: object
      required: [shipping, fees]
      properties:
        shipping: {type: array, maxItems: 100, items: {type: string, maxLength: 255}, description: 'A code for free shipping makes them free.'}
        fees: {type: array, maxItems: 100, items: {type: string, maxLength: 255}, description: 'Deposits, gift wrapping.'}
    NotGoodsUpdate:
      description: 'An addition to the Voucherify API. NotGoodsUpdate changes the lists that it names; null empties one.'
      type: object
      properties:
        shipping: {type: [array, 'null'], maxItems: 100, items: {type: string, maxLength: 255}}
        fees: {type: [array, 'null'], maxItems: 100, items: {type: string, maxLength: 255}}
    ProjectUpdate:
      description: 'ProjectUpdate is the body of PUT /v1/project. null makes a setting what it is by default.'
      type: object
      properties:
        currency: {type: string, description: 'Cannot change: another one than the project has is refused.'}
        case_sensitive: {type: boolean, description: 'Cannot change either.'}
        defaults: {type: string, enum: [scrip, voucherify], description: 'A change also sets redeemables_no_effect_rule, unless the request names it.'}
        email_identity: {type: string, enum: [address, mailbox]}
        idempotency_source: {type: string, enum: [header, tracking_id, order.source_id, order]}
        cancel_rolls_back: {type: [boolean, 'null'], description: 'An order whose status becomes CANCELED gives back what was redeemed on it.'}
        rollback_window_seconds: {type: [integer, 'null']}
        time_zone: {type: [string, 'null'], maxLength: 64}
        sessions_per_customer: {type: [integer, 'null'], minimum: 1, maximum: 1000}
        goodwill_a_day: {type: [integer, 'null'], minimum: 1}
        questions_stop_imports: {type: [boolean, 'null']}
        display_name: {type: [string, 'null'], maxLength: 255}
        card_sales_a_day: {type: [integer, 'null'], minimum: 1}
        evaluation: {type: integer, minimum: 1}
        not_goods: {oneOf: [{$ref: '#/components/schemas/NotGoodsUpdate'}, {type: 'null'}]}
        stacking_rules: {oneOf: [{$ref: '#/components/schemas/StackingRulesUpdate'}, {type: 'null'}]}
        public_keys: {oneOf: [{$ref: '#/components/schemas/PublicKeysUpdate'}, {type: 'null'}]}
        compatibility: {type: string, enum: [v1.1.0, v1.2.0], description: 'Changing it requires an ADMIN key without scopes. It never disables a stored PIN or widens a key created since v1.2.0.'}
        sessions_take_over: {type: [boolean, 'null']}
        releases: {oneOf: [{$ref: '#/components/schemas/ReleasesUpdate'}, {type: 'null'}]}
    PublicKeys:
      description: 'PublicKeys is what a project lets pages in shoppers'' browsers do with public keys. An addition to the Voucherify API.'
      type: object
      required: [allow, origins]
      properties:
        origins: {type: array, items: {type: string}, description: 'The web sites whose pages may use them, as in https://shop.example.'}
        allow: {type: array, items: {type: string, enum: [redeem, reserve, publish, track, update_customer]}, description: 'What they may do beside validating.'}
    PublicKeysUpdate:
      description: 'PublicKeysUpdate replaces the lists that it has.'
      type: object
      properties:
        origins: {type: [array, 'null'], maxItems: 100, items: {type: string, maxLength: 255}}
        allow: {type: [array, 'null'], items: {type: string, enum: [redeem, reserve, publish, track, update_customer]}}
    CustomerTokenCreate:
      description: 'CustomerTokenCreate is the body of POST /v1/customers/{customerId}/token.'
      type: object
      properties:
        ttl: {type: integer, minimum: 1, maximum: 86400, description: 'How many seconds the token lasts; absent means a quarter of an hour.'}
    CustomerToken:
      description: 'CustomerToken proves to public keys which customer a page is open for.'
      type: object
      required: [customer_id, expires_at, object, token]
      properties:
        token: {type: string}
        customer_id: {type: string}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: customer_token}
    Guesser:
      description: 'Guesser is a network, a customer or a public key with vouchers that could not be applied.'
      type: object
      required: [id, object, since, wrong_guesses]
      properties:
        id: {type: string, description: 'To forget it by.'}
        network: {type: string}
        customer_id: {type: string}
        key_id: {type: string, description: 'Of a public key. It is never stopped, since it is everybody''s.'}
        wrong_guesses: {type: integer}
        since: {type: string, format: date-time}
        stopped_until: {type: string, format: date-time, description: 'Until when its requests are refused; absent while they are not.'}
        object: {type: string, const: guesser}
    SavedFilter:
      description: 'SavedFilter is a filter of a list of the console that somebody has named.'
      type: object
      required: [id, list, mine, name, object, query, shared]
      properties:
        id: {type: string}
        name: {type: string}
        list: {type: string, description: 'The page, as codes.'}
        query: {type: string, description: 'What the address of the page says.'}
        shared: {type: boolean, description: 'With all who work in the project.'}
        mine: {type: boolean}
        object: {type: string, const: saved_filter}
    SavedFilterPut:
      description: 'SavedFilterPut names a filter.'
      type: object
      required: [list, name]
      properties:
        project: {type: string, description: 'The id of the project; without it, it is the first one.'}
        name: {type: string}
        list: {type: string}
        query: {type: string}
        shared: {type: boolean}
    SavedFilterList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SavedFilter'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    GuesserList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Guesser'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Node:
      description: 'Node is a server that answers the API.'
      type: object
      required: [leads, name, object, reached, ready, reasons, state]
      properties:
        name: {type: string}
        state: {type: string, enum: [joining, member, no_vote, draining, drained, leaving], description: 'Where it stands in its cluster. no_vote is a member that was to have no vote.'}
        reached: {type: boolean, description: 'Whether it answers the others.'}
        ready: {type: boolean, description: 'Whether it takes requests.'}
        reasons: {type: array, items: {type: string}, description: 'Why it does not.'}
        version: {type: string}
        disk_free_bytes: {type: integer}
        backup_fails: {type: boolean, description: 'It keeps the backup, and its last attempt or the last check has failed.'}
        disk_low: {type: boolean, description: 'Whether its disk is almost full.'}
        refuses: {type: string, description: 'Why it refuses changes for want of room, redemptions among them. Absent while it does not.'}
        certificate_ends: {type: string, format: date-time, description: 'When other servers no longer let it in.'}
        leads: {type: boolean, description: 'Whether it decides for others.'}
        needed: {type: string, description: 'Why it must not be stopped now. Absent when it may.'}
        object: {type: string, const: node}
    NodeList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Node'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    AuditEntry:
      description: 'AuditEntry is a change that somebody has made.'
      type: object
      required: [by_type, changes, created_at, event, id, object, resource_id]
      properties:
        id: {type: string, description: 'Its number: no entry is missing between two.'}
        created_at: {type: string, format: date-time}
        by: {type: string, description: 'The e-mail address of a member of the team, or the name of a key.'}
        by_type: {type: string, enum: [staff, key, server]}
        event: {type: string}
        resource_id: {type: string}
        resource_name: {type: string}
        changes: {type: array, items: {$ref: '#/components/schemas/AuditChange'}}
        object: {type: string, const: audit_entry}
    AuditChange:
      description: 'A change to one field. Values are strings, numbers or booleans; projects with compatibility v1.1.0 return the stored JSON value. For customers, only field names are recorded.'
      type: object
      required: [field]
      properties:
        field: {type: string}
        before: {}
        after: {}
        currency: {type: string, description: 'Both are money, in its smallest unit.'}
    AuditEntryList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/AuditEntry'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string}
    Mail:
      description: 'Mail is one that waits to be sent, or was given up.'
      type: object
      required: [created_at, id, language, object, state, template, to, tries]
      properties:
        id: {type: string}
        to: {type: string}
        template: {type: string}
        language: {type: string}
        state: {type: string, enum: [waiting, given_up, shown]}
        tries: {type: integer}
        error: {type: string, description: 'Of the last try.'}
        next_at: {type: string, format: date-time, description: 'When it is tried.'}
        ends_at: {type: string, format: date-time, description: 'When it is given up.'}
        subject: {type: string, description: 'Of a demo, which shows mails and sends none.'}
        text: {type: string}
        created_at: {type: string, format: date-time}
        object: {type: string, const: mail}
    MailList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Mail'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Sink:
      description: 'Sink is a queue of the shop that gets events.'
      type: object
      required: [active, address, created_at, events, id, name, object, sent, subject]
      properties:
        id: {type: string}
        name: {type: string}
        address: {type: string}
        user: {type: string}
        subject: {type: string, description: 'What subjects begin with in NATS, the exchange in RabbitMQ, and the topic in Kafka.'}
        events: {type: array, items: {type: string}, description: 'Types of events, or * for all.'}
        campaign_ids: {type: array, items: {type: string}, description: 'Only events of these campaigns; without them, all.'}
        active: {type: boolean}
        past: {type: boolean, description: 'It gets the events of orders and redemptions from before you moved here, too.'}
        sent: {type: integer, minimum: 0, description: 'How many messages the queue has taken.'}
        sent_until: {type: string, format: date-time, description: 'When the newest event happened that has arrived.'}
        error: {type: string, description: 'Why events wait.'}
        failing_since: {type: string, format: date-time}
        next_at: {type: string, format: date-time, description: 'When the next one is tried.'}
        refused: {type: array, items: {$ref: '#/components/schemas/SinkRefusal'}, description: 'The last events that the queue will never take, the newest first.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: sink}
    SinkRefusal:
      description: 'SinkRefusal is an event that a queue will never take.'
      type: object
      required: [id, reason, refused_at, type]
      properties:
        id: {type: string, description: 'Of the event.'}
        type: {type: string}
        refused_at: {type: string, format: date-time}
        reason: {type: string}
    SinkPut:
      description: 'SinkPut makes a sink, or changes what it has.'
      type: object
      properties:
        name: {type: string, maxLength: 200}
        address: {type: string, maxLength: 2000, description: 'Begins with the system: nats://, amqp:// or kafka://, and with TLS tls://, amqps:// or kafkas://. Between commas it may name several servers of one queue. postgres:// is for a database, which gets tables.'}
        user: {type: string, maxLength: 200}
        secret: {type: string, maxLength: 2000, description: 'The password, or a token if there is no user. Never returned. Required again when the servers or TLS settings in address change.'}
        subject: {type: string, maxLength: 200, description: 'scrip, if you say nothing.'}
        events: {type: array, items: {type: string}, description: 'Types of events, or * for all.'}
        campaign_ids: {type: array, items: {type: string}}
        active: {type: boolean}
        past: {type: boolean, description: 'Send events of orders and redemptions from before you moved here, too.'}
    SinkReplay:
      description: 'SinkReplay sends what has happened once more.'
      type: object
      required: [from]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time, description: 'Up to now without it.'}
    SinkList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Sink'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Source:
      description: 'Source is a queue of the shop that commands come from.'
      type: object
      required: [active, address, created_at, dead_letters, id, key_id, known, name, object, refused, subject, taken]
      properties:
        id: {type: string}
        name: {type: string}
        address: {type: string}
        user: {type: string}
        subject: {type: string, description: 'The subject of messages in NATS, the queue in RabbitMQ, and the topic in Kafka.'}
        key_id: {type: string, description: 'The access key whose rights commands have.'}
        active: {type: boolean}
        require_ids: {type: boolean, description: 'Commands without an ID, except customer.put, become dead letters. Set on new sources.'}
        taken: {type: integer, minimum: 0, description: 'How many messages were carried out.'}
        refused: {type: integer, minimum: 0, description: 'How many were answered with a refusal: each is an event message.refused.'}
        known: {type: integer, minimum: 0, description: 'How many had come before.'}
        taken_at: {type: string, format: date-time, description: 'When the newest came.'}
        dead_letters: {type: integer, minimum: 0, description: 'How many are no commands, and wait for somebody.'}
        error: {type: string, description: 'Why messages wait.'}
        failing_since: {type: string, format: date-time}
        next_at: {type: string, format: date-time, description: 'When it goes on.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: source}
    SourcePut:
      description: 'SourcePut makes a source, or changes what it has.'
      type: object
      properties:
        name: {type: string, maxLength: 200}
        address: {type: string, maxLength: 2000, description: 'Begins with the system: nats://, amqp:// or kafka://, and with TLS tls://, amqps:// or kafkas://. Between commas it may name several servers of one queue.'}
        user: {type: string, maxLength: 200}
        secret: {type: string, maxLength: 2000, description: 'The password, or a token if there is no user. Never returned. Required again when the servers or TLS settings in address change.'}
        subject: {type: string, maxLength: 200, description: 'commands, if you say nothing.'}
        key_id: {type: string, maxLength: 200, description: 'An access key of the project: commands have its rights. Without it, the key that makes the source.'}
        active: {type: boolean}
        resume_as: {type: string, enum: [same_stream, new_stream], description: 'Resumes a source that paused because the identity of its stream changed. same_stream skips commands that match applied ones, and new_stream applies them.'}
    Command:
      description: 'Command is what a message of a source says. It does what the request with the same body does.'
      type: object
      required: [type]
      properties:
        id: {type: string, description: 'By which the message is known, for good.'}
        type: {type: string, enum: [redemption.create, redemption.rollback, redemption.return, order.put, order.change, customer.put]}
        redemption_id: {type: string, description: 'Of a rollback or a return.'}
        order_id: {type: string, description: 'Of a change: the id or source id of the order.'}
        body: {type: object, description: 'That of the request.'}
    DeadLetter:
      description: 'DeadLetter is a message that is no command, or none that its source may give.'
      type: object
      required: [body, created_at, id, object, reason, source_id]
      properties:
        id: {type: string}
        source_id: {type: string}
        message_id: {type: string}
        type: {type: string, description: 'The command type, or gap for messages that the stream removed unread.'}
        reason: {type: string}
        body: {type: string, description: 'The first 4 KiB. Empty, like reason, if the caller cannot read codes and customers.'}
        truncated: {type: boolean, description: 'No more of the body was kept, and it cannot be tried again.'}
        created_at: {type: string, format: date-time}
        object: {type: string, const: dead_letter}
    SourceList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Source'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    DeadLetterList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/DeadLetter'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Webhook:
      description: 'Webhook is a server of the shop that gets events.'
      type: object
      required: [active, created_at, events, id, object, target_url]
      properties:
        id: {type: string}
        target_url: {type: string}
        events: {type: array, items: {type: string}, description: 'Types of events, or * for all.'}
        active: {type: boolean}
        past: {type: boolean, description: 'It gets the events of orders and redemptions from before you moved here, too.'}
        redacted: {type: boolean, description: 'Events omit codes and personal data, because target_url was set by a key that cannot read them.'}
        secret: {type: string, description: 'Signs what is sent. It is in the answer that has drawn it, and never again.'}
        old_secret_until: {type: string, format: date-time, description: 'Until when a secret that was replaced signs, too.'}
        error: {type: string, description: 'Why events wait, or why they are sent no more.'}
        waiting: {type: integer, description: 'How many events the receiver has refused, and are tried again.'}
        failing_since: {type: string, format: date-time, description: 'Since when the first of them waits.'}
        next_at: {type: string, format: date-time, description: 'When the next one is tried again.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: webhook}
    WebhookPut:
      description: 'WebhookPut makes a webhook, or changes what it has.'
      type: object
      properties:
        target_url: {type: string, maxLength: 2000, description: 'Begins with https://.'}
        events: {type: array, items: {type: string}, description: 'Types of events, or * for all.'}
        active: {type: boolean, description: 'One that is switched on again begins with what happens from then on.'}
        past: {type: boolean, description: 'Send events of orders and redemptions from before you moved here, too.'}
        new_secret: {type: boolean, description: 'Draw another secret. The old one signs beside it for `old_secret_hours`.'}
        old_secret_hours: {type: integer, minimum: 0, maximum: 720, description: 'For how many hours from now secrets that were replaced sign, too. A new secret begins with 24; 0 ends the old ones at once.'}
    WebhookDelivery:
      description: 'WebhookDelivery is an event that was sent, or could not be.'
      type: object
      required: [duration_ms, id, object, sent_at, status, type]
      properties:
        id: {type: string, description: 'Of the event.'}
        type: {type: string}
        sent_at: {type: string, format: date-time}
        status: {type: integer, description: 'Of the answer; 0 if there was none.'}
        duration_ms: {type: integer}
        error: {type: string}
        object: {type: string, const: webhook_delivery}
    WebhookList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    WebhookDeliveryList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/WebhookDelivery'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    MailText:
      description: 'MailText is what a mail says in a language.'
      type: object
      required: [body, fields, id, language, needs, object, own, subject, template]
      properties:
        id: {type: string, description: 'The template, a point and the language.'}
        template: {type: string}
        language: {type: string}
        subject: {type: string}
        body: {type: string, description: 'Fields stand in braces. An empty line begins a paragraph.'}
        own: {type: boolean, description: 'The project has it instead of the text that comes with Scrip.'}
        fields: {type: array, items: {type: string}, description: 'They may stand in the text.'}
        needs: {type: string, description: 'The field that the body must have.'}
        object: {type: string, const: mail_text}
    MailTextList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/MailText'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    MailTextPut:
      description: 'MailTextPut is the body of PUT /staff/v1/mail-texts/{textId}.'
      type: object
      required: [body, subject]
      properties:
        subject: {type: string}
        body: {type: string}
    StaffMember:
      description: 'StaffMember is somebody who works with the offers.'
      type: object
      required: [created_at, email, id, name, object, role, second_factor, state]
      properties:
        id: {type: string}
        email: {type: string}
        name: {type: string}
        role: {type: string, enum: [owner, admin, marketer, support, finance, analyst, till, auditor]}
        state: {type: string, enum: [invited, active, disabled]}
        second_factor: {type: boolean, description: 'Each sign-in asks for a code of an authenticator app.'}
        language: {type: string, description: 'The one in which she has used the console last, and so that of her mails.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: staff_member}
    StaffMemberList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/StaffMember'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    StaffMemberCreate:
      description: 'StaffMemberCreate is the body of POST /staff/v1/members.'
      type: object
      required: [email, role]
      properties:
        email: {type: string}
        name: {type: string}
        role: {type: string, enum: [owner, admin, marketer, support, finance, analyst, till, auditor]}
    StaffMemberUpdate:
      description: 'StaffMemberUpdate is the body of PUT /staff/v1/members/{staffId}.'
      type: object
      properties:
        name: {type: string}
        role: {type: string, enum: [owner, admin, marketer, support, finance, analyst, till, auditor]}
        disabled: {type: boolean}
    PortalLinkCreate:
      description: 'An addition to the Voucherify API. PortalLinkCreate is the body of POST /v1/customers/{customerId}/portal-link.'
      type: object
      properties:
        ttl: {type: integer, minimum: 1, maximum: 3600, default: 900, description: 'How many seconds the link opens.'}
    PortalLink:
      description: 'An addition to the Voucherify API. PortalLink lets a customer into her own page.'
      type: object
      required: [customer_id, expires_at, object, path, token]
      properties:
        path: {type: string, description: 'Behind the address of the server: a page that opens once, or a frame that shows it until expires_at.'}
        token: {type: string, description: 'The end of path.'}
        customer_id: {type: string}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: portal_link}
    PortalEnter:
      description: 'PortalEnter is the body of POST /portal/v1/session: token, or ticket and code.'
      type: object
      properties:
        token: {type: string, description: 'Of a PortalLink.'}
        ticket: {type: string, description: 'Of a PortalTicket.'}
        code: {type: string, description: 'What was sent by mail.'}
    PortalCodeSend:
      description: 'PortalCodeSend is the body of POST /portal/v1/codes.'
      type: object
      required: [email]
      properties:
        email: {type: string}
        project: {type: string, description: 'The id or name of the shop''s project; absent means the default one.'}
    PortalTicket:
      description: 'PortalTicket opens together with the code that was sent by mail.'
      type: object
      required: [expires_at, object, ticket]
      properties:
        ticket: {type: string}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: portal_ticket}
    PortalSession:
      description: 'PortalSession says which customer has entered, and where.'
      type: object
      required: [customer_id, customer_qr, email, expires_at, name, object, project_id, shop, time_zone]
      properties:
        customer_id: {type: string}
        name: {type: string}
        email: {type: string}
        shop: {type: string, description: 'The name of the project. For the project default it is that of the sender of mails, or empty.'}
        project_id: {type: string}
        currency: {type: string}
        time_zone: {type: string}
        expires_at: {type: string, format: date-time}
        customer_qr: {type: string, description: 'A drawing (SVG) of customer_id, by which a till knows her.'}
        object: {type: string, const: portal_session}
    Wallet:
      description: 'Wallet is what a customer has, and could have.'
      type: object
      required: [as_of, codes, object, offers]
      properties:
        offers: {type: array, items: {$ref: '#/components/schemas/WalletOffer'}}
        codes: {type: array, items: {$ref: '#/components/schemas/WalletCode'}}
        as_of: {type: string, format: date-time}
        object: {type: string, const: wallet}
        has_more: {type: boolean, description: 'She has older codes that are not listed.'}
    UnmetCondition:
      description: 'A condition of a validation rule, or a limit, that a customer does not meet now, whatever she buys.'
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [first_order, orders, spent, redemptions, age, birthday, birthdate, customer, limit, time, ended, channel, no_order, other], description: 'birthdate: the shop does not know hers. customer: something of her that she is not told. ended: its times do not come again. no_order: it is set up so that no order can use it.'}
        least: {type: integer, description: 'The bound that actual misses, or else most is.'}
        most: {type: integer}
        actual: {type: integer, description: 'Her orders, what they came to, her redemptions or her age.'}
        limit_scope: {type: string}
        limit_period: {type: string}
        until: {type: string, format: date-time, description: 'When it passes, where the clock decides that.'}
        message: {type: string, description: 'The message of the rule, if it has one.'}
    WalletPending:
      description: 'Points that a card gets at an instant.'
      type: object
      required: [comes_at, points]
      properties:
        points: {type: integer, format: int64}
        comes_at: {type: string, format: date-time}
    WalletOffer:
      description: 'WalletOffer is a campaign of which the customer may claim a code.'
      type: object
      required: [campaign_id, name, voucher]
      properties:
        campaign_id: {type: string}
        name: {type: string}
        description: {type: string}
        voucher: {$ref: '#/components/schemas/CampaignVoucher'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        refusal: {$ref: '#/components/schemas/Error', description: 'Why it could not be used now.'}
        unmet: {type: array, items: {$ref: '#/components/schemas/UnmetCondition'}, description: 'What stands behind the refusal, where rules or limits do.'}
        display_name: {type: string, description: 'Of the campaign, in a language of Accept-Language.'}
        terms: {$ref: '#/components/schemas/Terms', description: 'What it is for, and what it asks of an order.'}
        activity_duration_after_publishing: {type: string, description: 'An ISO 8601 duration, as P7D: how long her code lasts once she has claimed it.'}
        times: {$ref: '#/components/schemas/WalletTimes'}
    WalletTimes:
      description: 'WalletTimes say on which days and at which hours a code holds.'
      type: object
      required: [schedules, time_zone]
      properties:
        schedules: {type: array, items: {$ref: '#/components/schemas/Schedule'}, description: 'Those of the campaign and of the code. All have to be open.'}
        time_zone: {type: string}
        opens_at: {type: string, format: date-time, description: 'Absent while it is open, and where it does not open again.'}
    Schedule:
      description: 'Schedule says when codes can be redeemed. What is absent bounds nothing.'
      type: object
      properties:
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
    WalletCode:
      description: 'WalletCode is a code of the customer. What is over stays, with the reason.'
      type: object
      required: [voucher]
      properties:
        voucher: {$ref: '#/components/schemas/Voucher'}
        description: {type: string, description: 'Of its campaign.'}
        refusal: {$ref: '#/components/schemas/Error', description: 'Why it would be refused now, whatever is bought.'}
        qr: {type: string, description: 'A drawing (SVG), black on white with its margin.'}
        barcode: {type: string, description: 'As qr. Absent where scanners do not read the text in one line.'}
        display_name: {type: string, description: 'Of the campaign, in a language of Accept-Language.'}
        terms: {$ref: '#/components/schemas/Terms', description: 'What it is for, and what it asks of an order.'}
        times: {$ref: '#/components/schemas/WalletTimes'}
        program: {$ref: '#/components/schemas/WalletProgram'}
        time_zone: {type: string, description: 'Of a loyalty card: the last day of its points is a day there.'}
        unmet: {type: array, items: {$ref: '#/components/schemas/UnmetCondition'}, description: 'What stands behind the refusal, where rules or limits do.'}
        uses_left: {type: integer, description: 'How often she can still use it, by all limits that do not begin again. Absent: there is none.'}
        reserved_until: {type: string, format: date-time, description: 'When the last reservation of it ends.'}
        pending: {type: array, items: {$ref: '#/components/schemas/WalletPending'}, description: 'The points that are to come, the next first.'}
        replaced_by: {type: string, description: 'The id of the card to which the money of a lost one has moved.'}
    WalletProgram:
      description: 'WalletProgram is what the points of a member buy.'
      type: object
      required: [rewards]
      properties:
        rewards: {type: array, items: {$ref: '#/components/schemas/WalletReward'}, description: 'The cheapest first.'}
        pays_amount: {type: integer, description: 'What her points take off an order, where they can pay.'}
        tier: {type: string, description: 'The name of the tier that she is in.'}
    WalletReward:
      description: 'WalletReward is a reward at the price for one member. missing is 0 where she has enough.'
      type: object
      required: [name, points, missing]
      properties:
        name: {type: string}
        points: {type: integer, format: int64}
        missing: {type: integer, format: int64}
        campaign_id: {type: string, description: 'That of the code that it gives.'}
        terms: {$ref: '#/components/schemas/Terms'}
        in_tier: {$ref: '#/components/schemas/WalletTierPrice', description: 'There if she reaches a tier with another price before she has enough.'}
        voucher: {$ref: '#/components/schemas/CampaignVoucher', description: 'The discount code or gift card that it gives.'}
        start_date: {type: string, format: date-time, description: 'Of its code.'}
        expiration_date: {type: string, format: date-time, description: 'Of its code.'}
        activity_duration_after_publishing: {type: string, description: 'An ISO 8601 duration, as P7D: how long its code lasts once she has it.'}
        times: {$ref: '#/components/schemas/WalletTimes'}
        refusal: {$ref: '#/components/schemas/Error', description: 'Why its code would be refused now, whatever is bought.'}
        unmet: {type: array, items: {$ref: '#/components/schemas/UnmetCondition'}, description: 'What stands behind the refusal, where rules or limits do.'}
    WalletTierPrice:
      description: 'WalletTierPrice is what a reward costs in a tier that a member has yet to reach.'
      type: object
      required: [tier, points, to_tier, missing]
      properties:
        tier: {type: string}
        points: {type: integer, format: int64}
        to_tier: {type: integer, format: int64, description: 'How many points she has to earn until she is in the tier.'}
        missing: {type: integer, format: int64, description: 'How many she has to earn until she can have the reward.'}
    PortalCardAdd:
      description: 'PortalCardAdd is the body of POST /portal/v1/cards.'
      type: object
      required: [code]
      properties:
        code: {type: string}
        pin: {type: string}
    PortalClaim:
      description: 'PortalClaim is the body of POST /portal/v1/claims.'
      type: object
      required: [campaign_id]
      properties:
        campaign_id: {type: string}
    PortalExport:
      description: 'PortalExport is all that is known of a customer.'
      type: object
      required: [codes, customer, exported_at, object, orders, redemptions]
      properties:
        customer: {$ref: '#/components/schemas/Customer'}
        codes: {type: array, items: {$ref: '#/components/schemas/Voucher'}}
        redemptions: {type: array, items: {type: object}}
        orders: {type: array, items: {$ref: '#/components/schemas/OrderCalculated'}}
        exported_at: {type: string, format: date-time}
        object: {type: string, const: customer_export}
    StaffLink:
      description: 'StaffLink is a way in that opens once.'
      type: object
      required: [expires_at, mailed, member, object, token]
      properties:
        token: {type: string, description: 'The end of the address CONSOLE/welcome#TOKEN.'}
        expires_at: {type: string, format: date-time}
        member: {$ref: '#/components/schemas/StaffMember'}
        mailed: {type: boolean, description: 'The member gets the link by mail, too.'}
        object: {type: string, const: staff_link}
    StaffLinkUse:
      description: 'StaffLinkUse is the body of POST /staff/v1/links.'
      type: object
      required: [token]
      properties:
        token: {type: string}
        password: {type: string}
        email: {type: string, description: 'Of the first owner, whom nobody has invited.'}
        name: {type: string}
        code: {type: string, description: 'Of the authenticator app, for whoever has one.'}
    StaffProvider:
      description: 'StaffProvider says where somebody signs in who uses the identity provider of her company.'
      type: object
      required: [url, object]
      properties:
        url: {type: string}
        object: {type: string, const: staff_provider}
    StaffProviderEnter:
      description: 'StaffProviderEnter is what the identity provider sends back with somebody.'
      type: object
      required: [code, state]
      properties:
        code: {type: string}
        state: {type: string}
    StaffReset:
      description: 'StaffReset is the body of POST /staff/v1/resets.'
      type: object
      required: [email]
      properties:
        email: {type: string}
    StaffSignIn:
      description: 'StaffSignIn is the body of POST /staff/v1/session.'
      type: object
      required: [email, password]
      properties:
        email: {type: string}
        password: {type: string}
        code: {type: string, description: 'Of the authenticator app, or a backup code.'}
    StaffSession:
      description: 'StaffSession is who has signed in, and what they may do.'
      type: object
      required: [created_at, current, expires_at, id, member, object, rights, sees_codes]
      properties:
        id: {type: string}
        member: {$ref: '#/components/schemas/StaffMember'}
        rights: {type: object, additionalProperties: {type: string, enum: [none, own, read, change]}, description: 'By area.'}
        sees_codes: {type: boolean, description: 'False for those who see the last four characters of a code.'}
        goodwill_left: {type: integer, description: 'How much a member whose goodwill has a limit may still give today, in minor units of the project''s currency.'}
        current: {type: boolean, description: 'It is the session that asks.'}
        network: {type: string}
        agent: {type: string}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: staff_session}
    StaffSessionList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/StaffSession'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    StaffPassword:
      description: 'StaffPassword is the body of PUT /staff/v1/password.'
      type: object
      required: [current, password]
      properties:
        current: {type: string}
        password: {type: string}
    StaffLanguage:
      description: 'StaffLanguage is the body of PUT /staff/v1/language.'
      type: object
      required: [language]
      properties:
        language: {type: string, maxLength: 35, description: 'A tag such as de or pt-BR.'}
    StaffFactorBegin:
      description: 'StaffFactorBegin is the body of POST /staff/v1/second-factor.'
      type: object
      required: [password]
      properties:
        password: {type: string}
        remove: {type: boolean, description: 'Ends the second factor.'}
    StaffFactor:
      description: 'StaffFactor is what an authenticator app needs.'
      type: object
      required: [object, secret, uri]
      properties:
        secret: {type: string}
        uri: {type: string, description: 'For a QR code.'}
        object: {type: string, const: staff_second_factor}
    StaffFactorConfirm:
      description: 'StaffFactorConfirm is the body of PUT /staff/v1/second-factor.'
      type: object
      required: [code, password, secret]
      properties:
        secret: {type: string}
        code: {type: string, description: 'That the app shows for the secret.'}
        password: {type: string}
    StaffBackupCodes:
      description: 'StaffBackupCodes open once each, for whoever has lost the phone.'
      type: object
      required: [codes, object]
      properties:
        codes: {type: array, items: {type: string}}
        object: {type: string, const: staff_backup_codes}
    APIKeyCreate:
      description: 'APIKeyCreate is the body of POST /v1/keys.'
      type: object
      properties:
        name: {type: string}
        role: {type: string, enum: [ADMIN, USER, VIEWER, CHECKOUT, SHOP, CLIENT, MANAGEMENT], description: 'CHECKOUT validates, reserves, redeems and gives back. SHOP also writes orders, customers and products, and says what it has sold. CLIENT makes a public key, for /client/v1, and MANAGEMENT one for /management/v1.'}
        scopes: {type: array, maxItems: 32, items: {type: string}, description: 'The areas that the key is for, as offers, or offers:read. They take away of what the role may do, and add nothing.'}
        networks: {type: array, maxItems: 32, items: {type: string}, description: 'The networks that the key opens from, as 192.0.2.0/24, or single addresses.'}
        expires_at: {type: string, format: date-time, description: 'When the key ends by itself; absent means never.'}
        active: {type: boolean, description: 'May be true; a key that opens nothing is not made.'}
    Event:
      description: 'Event is one change, in the envelope of webhooks. GET /v1/events lists them; GET /v1/events/stream sends them as they happen, with cursor as the id of each server-sent event. Order is promised per code.'
      type: object
      required: [created_at, cursor, data, id, object, project_id, source, type]
      properties:
        id: {type: string}
        object: {type: string, const: event}
        project_id: {type: string}
        type: {type: string}
        source: {type: string, description: 'Source is API, or the name of the job.'}
        test: {type: boolean, description: 'Nothing has happened: somebody tries whether events arrive, and data names things that are nowhere.'}
        by: {$ref: '#/components/schemas/Actor'}
        data: {$ref: '#/components/schemas/EventData'}
        cursor: {type: string, minLength: 1, description: 'Cursor resumes GET /v1/events and GET /v1/events/stream right behind this event.'}
        created_at: {type: string, format: date-time}
        why: {$ref: '#/components/schemas/EventWhy'}
    TestEventSend:
      description: 'TestEventSend is the body of POST /v1/events/test.'
      type: object
      required: [type]
      properties:
        type: {type: string, maxLength: 100}
        receiver: {type: string, maxLength: 100, description: 'The id of a webhook or of a queue, or `all` that want the type. Without it only streams get the event, such as that of `scrip webhook listen`.'}
    TestEventSent:
      description: 'TestEventSent says what came of a test event.'
      type: object
      required: [event, listeners, object, receivers]
      properties:
        event: {$ref: '#/components/schemas/Event'}
        receivers: {type: array, items: {$ref: '#/components/schemas/TestEventArrival'}}
        listeners: {type: integer, description: 'How many streams of the node have got it, such as that of `scrip webhook listen`.'}
        object: {type: string, const: test_event}
    TestEventArrival:
      description: 'TestEventArrival is what a receiver said.'
      type: object
      required: [address, duration_ms, id, object]
      properties:
        id: {type: string}
        object: {type: string, enum: [webhook, sink]}
        address: {type: string}
        status: {type: integer, description: 'Of the answer of a webhook; absent if there was none.'}
        error: {type: string, description: 'Why the event has not arrived.'}
        duration_ms: {type: integer}
    Actor:
      description: 'Actor is who made a change: a member of the team, a key, a customer on her own page, the program that embeds the engine, or the server by itself. Absent where that was not kept yet.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [staff, key, customer, program, server]}
        id: {type: string, description: 'Of a member of the team, or of a key.'}
        name: {type: string, description: 'The e-mail address of a member of the team, or the name of a key, for who may read the audit log.'}
        display_name: {type: string, description: 'What a member of the team is called. Her colleagues read it beside a balance that she has changed by hand.'}
    EventData:
      description: 'EventData is what changed. Customers are named by id only.'
      type: object
      properties:
        voucher_id: {type: string}
        code: {type: string}
        campaign_id: {type: string}
        promotion_tier_id: {type: string, description: 'Instead of a voucher.'}
        customer_id: {type: string}
        source_id: {type: string, description: 'Of a customer who was created or changed, as it is now.'}
        merged_ids: {type: array, items: {type: string}, description: 'With customer.updated: customers who were merged into this one.'}
        redemption_id: {type: string}
        rollback_id: {type: string}
        publication_id: {type: string}
        codes: {type: array, items: {type: string}, description: 'The codes of a publication of several.'}
        order_id: {type: string}
        async_action_id: {type: string}
        amount: {type: integer}
        balance: {type: integer}
        count: {type: integer}
        currency: {type: string}
        past: {type: boolean, description: 'Of an order or a redemption from before the shop moved here.'}
        event: {type: string, description: 'The name of a custom event.'}
        metadata: {type: object, description: 'Of a custom event. Of a gift card that is due: what its buyer has said.'}
        message_id: {type: string, description: 'Of the message of a queue whose command was refused.'}
        command: {type: string, description: 'What that message asked for.'}
        error: {type: string, description: 'The key of the error that refused it. Of a gift card: why it has failed.'}
        order_source_id: {type: string, description: 'Your number of the order, in events of orders, of returns and of gift cards that were sold.'}
        refund_amount: {type: integer, description: 'What the customer gets back in money for goods: amount of the return.'}
        difference_due: {type: integer, description: 'After a change of the order, as in its answer.'}
        spent_amount: {type: integer, description: 'What was spent of a gift card that has ended.'}
        card_number: {type: integer, description: 'Among the gift cards that the order has sold.'}
        channel: {type: string, description: 'By which somebody is told: mail, page or event.'}
        page_url: {type: string, description: 'Of a gift card, to print.'}
        stop_url: {type: string, description: 'By which the customer ends such messages.'}
        ends_at: {type: string, format: date-time, description: 'When the code, the balance or the points end.'}
        percent: {type: integer, description: 'Of a budget that is taken: 50, 80 or 100.'}
        limit: {type: integer, description: 'The whole of that budget.'}
        measure: {type: string, description: 'What it counts: redemptions, discount_amount, gift_amount or order_amount.'}
        debt: {type: integer, description: 'The debt of the card after this entry. A credit to a card with debt is followed by an entry that repays it.'}
        debt_change: {type: integer, description: 'How much debt this entry added. Negative for a repayment.'}
    ExplainResponse:
      description: 'ExplainResponse shows the decision with every check that led to it, in the order in which refusals take precedence (P6). Nothing is changed.'
      type: object
      required: [checks, code, now, object, valid]
      properties:
        object: {type: string, const: explanation}
        valid: {type: boolean}
        code: {type: string}
        key: {type: string, description: 'The first refusal that applies, the one a redemption would get.'}
        now: {type: string, format: date-time}
        checks: {type: array, items: {$ref: '#/components/schemas/ExplainCheck'}}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        gift: {$ref: '#/components/schemas/GiftOffer'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        redeemables:
          type: array
          description: 'The checks on each of several codes, in the order in which they are applied. Then code is the one that key is about, and checks is empty.'
          items: {$ref: '#/components/schemas/ExplainedRedeemable'}
        lacks: {$ref: '#/components/schemas/Lacks'}
        terms: {$ref: '#/components/schemas/Terms'}
    ExplainedRedeemable:
      description: 'One of several codes. key may say that it was skipped; then there was nothing to check.'
      type: object
      required: [code, valid]
      properties:
        code: {type: string}
        valid: {type: boolean}
        key: {type: string}
        checks: {type: array, items: {$ref: '#/components/schemas/ExplainCheck'}}
        gift: {$ref: '#/components/schemas/GiftOffer'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        lacks: {$ref: '#/components/schemas/Lacks'}
        terms: {$ref: '#/components/schemas/Terms'}
        amount: {type: integer, description: 'What the code takes off the order, or pays of it.'}
    ExplainCheck:
      description: 'ExplainCheck is one condition. Checks after the first that failed are still evaluated where they can be; passed is absent where they cannot.'
      type: object
      required: [key, name]
      properties:
        name: {type: string}
        key: {type: string}
        passed: {type: boolean}
        actual: {type: string}
        wanted: {type: string}
        unit: {type: string, enum: [time, uses, amount, points], description: 'What the two numbers are, for programs that have words of their own: milliseconds since 1970, uses, minor units or points.'}
        actual_number: {type: integer}
        wanted_number: {type: integer, description: 'Absent where there is no bound.'}
        need: {$ref: '#/components/schemas/Need'}
    Lacks:
      description: 'An addition to the Voucherify API. What a request would need for a code that was refused.'
      type: object
      required: [needs, not_yet]
      properties:
        not_yet: {type: boolean, description: 'Nothing else is known to stand in the way: another cart, or a name for the customer, is all that it takes.'}
        needs: {type: array, items: {$ref: '#/components/schemas/Need'}}
    Need:
      description: 'One thing that a code asks of a sale. Amounts are in minor units.'
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [order, amount, quantity, item, no_item, only_items, shipping, customer, first_order, other]}
        of: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'The goods that count, at most 20. Absent: all.'}
        except: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'The goods that do not count.'}
        least: {type: integer}
        most: {type: integer}
        actual: {type: integer, description: 'What the order has. Absent where it does not say.'}
        missing: {type: integer, description: 'How much more it needs.'}
        message: {type: string, description: 'The message of the rule, if it has one.'}
    NamedGoods:
      description: 'A product, a SKU or a collection. What the catalog does not know has the name by which the offer calls it.'
      type: object
      required: [id, name, object]
      properties:
        object: {type: string, enum: [product, sku, products_collection]}
        id: {type: string}
        name: {type: string}
    Terms:
      description: 'What a code gives, what it is for and what it needs, whether the request has that or not.'
      type: object
      properties:
        campaign: {type: string}
        discount: {$ref: '#/components/schemas/Discount'}
        for: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'What it is taken off. Absent: all goods.'}
        not_for: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'What it leaves out.'}
        needs: {type: array, items: {$ref: '#/components/schemas/Need'}}
        expiration_date: {type: string, format: date-time}
        branches: {type: array, items: {type: string}, description: 'The names of those in which it holds. Absent: everywhere.'}
        collections: {type: array, items: {$ref: '#/components/schemas/CollectionNames'}, description: 'On the page of a customer: what is in those that for and needs name.'}
        limits: {type: array, items: {$ref: '#/components/schemas/TermsLimit'}, description: 'On the page of a customer: those of the campaign and of its rules.'}
        units: {type: array, items: {$ref: '#/components/schemas/TermsUnits'}, description: 'What it gives for free, and to how many articles it is limited.'}
    TermsUnits:
      description: 'Counts articles of some goods, or of all that the code is for.'
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [free, most, most_of_each, cheapest, dearest, repeat], description: 'most: so many are discounted. cheapest, dearest: only that product is. repeat: the others hold for each purchase that the code needs, so many times in an order.'}
        count: {type: integer}
        of: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}}
    TermsLimit:
      description: 'A limit as a customer reads it.'
      type: object
      required: [scope, measure]
      properties:
        scope: {type: string, description: 'With per_campaign and per_branch the numbers are absent, unless they are below what is on her card.'}
        measure: {type: string, enum: [redemptions, discount_amount, gift_amount, order_amount]}
        period: {type: string, description: 'day, week or month. Absent: for all time.'}
        most: {type: integer, format: int64}
        left: {type: integer, format: int64, description: 'There once something of it is taken.'}
    CollectionNames:
      description: 'The first goods of a collection that lists them, by their names, and how many more it has.'
      type: object
      required: [goods, name]
      properties:
        name: {type: string}
        goods: {type: array, items: {type: string}}
        more: {type: integer, format: int64}
    BatchRequest:
      description: Redeem bodies that stand alone, each with its own key.
      type: object
      required: [redemptions]
      properties:
        redemptions:
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: '#/components/schemas/RedeemRequest'}
    OlderRedeemRequest:
      description: The body of the older paths, whose voucher stands in the path.
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        tracking_id: {type: string, maxLength: 255}
        metadata: {type: object}
        gift: {$ref: '#/components/schemas/GiftUse'}
        reward: {$ref: '#/components/schemas/RewardUse'}
        session: {$ref: '#/components/schemas/Session'}
        identifiers: {$ref: '#/components/schemas/Identifiers'}
        dry: {type: boolean, description: 'An addition to the Voucherify API. As in RedeemRequest.'}
        past: {type: boolean, description: 'An addition to the Voucherify API. As in RedeemRequest.'}
        created_at: {type: string, format: date-time, description: 'An addition to the Voucherify API. As in RedeemRequest.'}
        now: {type: string, format: date-time, description: 'An addition to the Voucherify API. As in RedeemRequest.'}
    OrderMinimal:
      description: An order's ids and amounts.
      type: object
      required: [amount, total_discount_amount, total_amount, total_applied_discount_amount, object]
      properties:
        id: {type: string}
        source_id: {type: string}
        amount: {type: integer, minimum: 0}
        initial_amount: {type: integer}
        discount_amount: {type: integer}
        items_discount_amount: {type: integer}
        total_discount_amount: {type: integer, minimum: 0}
        total_amount: {type: integer, minimum: 0}
        applied_discount_amount: {type: integer}
        items_applied_discount_amount: {type: integer}
        total_applied_discount_amount: {type: integer, minimum: 0}
        object: {type: string, const: order}
    RedemptionMinimal:
      description: 'What Prefer: return=minimal leaves of a redemption.'
      type: object
      required: [id, object, result, status, related_object_type, related_object_id]
      properties:
        id: {type: string}
        object: {type: string, const: redemption}
        customer_id: {type: string}
        amount: {type: integer}
        result: {type: string, enum: [SUCCESS, FAILURE]}
        status: {type: string, enum: [SUCCEEDED, FAILED, ROLLED_BACK]}
        order: {$ref: '#/components/schemas/OrderMinimal'}
        related_object_type: {type: string, enum: [voucher, promotion_tier, redemption]}
        related_object_id: {type: string}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        voucher:
          type: object
          required: [id, code, object]
          properties:
            id: {type: string}
            code: {type: string}
            object: {type: string, const: voucher}
        promotion_tier:
          type: object
          required: [id, object]
          properties:
            id: {type: string}
            object: {type: string, const: promotion_tier}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean}
        dry: {type: boolean}
        rolled_back_amount: {type: integer}
    RedeemResponseMinimal:
      type: object
      required: [redemptions]
      properties:
        redemptions: {type: array, items: {$ref: '#/components/schemas/RedemptionMinimal'}}
        parent_redemption: {$ref: '#/components/schemas/RedemptionMinimal'}
        inapplicable_redeemables: {$ref: '#/components/schemas/LeftOut'}
        skipped_redeemables: {$ref: '#/components/schemas/LeftOut'}
    BatchResponseMinimal:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            required: [status]
            properties:
              status: {type: integer}
              redemption: {$ref: '#/components/schemas/RedemptionMinimal'}
              error: {$ref: '#/components/schemas/Error'}
    ValidationResponseMinimal:
      type: object
      required: [valid, redeemables]
      properties:
        valid: {type: boolean}
        redeemables:
          type: array
          items:
            type: object
            required: [status, id, object, result]
            properties:
              status: {type: string, enum: [APPLICABLE, INAPPLICABLE, SKIPPED]}
              id: {type: string}
              object: {type: string}
              result:
                type: object
                properties:
                  gift: {$ref: '#/components/schemas/GiftOffer'}
                  loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
                  error: {$ref: '#/components/schemas/Error'}
                  details: {$ref: '#/components/schemas/ResultReason'}
        inapplicable_redeemables: {$ref: '#/components/schemas/LeftOut'}
        skipped_redeemables: {$ref: '#/components/schemas/LeftOut'}
        order: {$ref: '#/components/schemas/OrderMinimal'}
        session: {$ref: '#/components/schemas/SessionGranted'}
    CSVUpload:
      type: object
      required: [file]
      properties:
        campaign: {$ref: '#/components/schemas/CampaignCreate', description: 'Only of POST /v1/vouchers/importCSV, before the file: all codes go to this campaign, which is made unless there is one of its name.'}
        file: {type: string, format: binary, description: 'A table of text in any usual form, with a header row; or a list in JSON. At most 1 MiB a row. It is the last part.'}
    ReferralProgram:
      description: 'ReferralProgram says when somebody was referred, and what both sides get for it besides what the code gives.'
      type: object
      properties:
        conversion_event_type: {type: string, enum: [redemption, custom_event], description: 'By what a referral succeeds: who was invited redeems the code, or does what custom_event names.'}
        custom_event: {$ref: '#/components/schemas/ReferralEvent'}
        referrer_reward: {$ref: '#/components/schemas/ReferrerReward', description: 'An addition to the Voucherify API.'}
        referee_reward: {$ref: '#/components/schemas/RefereeReward'}
    ReferralEvent:
      description: 'ReferralEvent is a custom event by its name, which POST /v1/events says.'
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 255}
    ReferrerReward:
      description: 'ReferrerReward is a code for each successful referral.'
      type: object
      required: [campaign]
      properties:
        campaign: {type: string, description: 'The campaign that has the codes, by name or id; answers have the id. Its type is AUTO_UPDATE.'}
    RefereeReward:
      description: 'RefereeReward is what the card of the customer who was invited gets.'
      type: object
      required: [related_object_parent]
      properties:
        type: {type: string, enum: [GIFT_VOUCHER, LOYALTY_CARD]}
        amount: {type: integer, minimum: 1, description: 'Minor units, or points.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An addition to the Voucherify API. That of the cards. Another one is refused.'}
        related_object_parent: {$ref: '#/components/schemas/CardsSource'}
    CardsSource:
      description: 'CardsSource is the campaign of the cards, by id or name. Its type is AUTO_UPDATE.'
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        object: {type: string, enum: [CAMPAIGN]}
    EventLoyalty:
      description: 'EventLoyalty names a loyalty card by its code.'
      type: object
      properties:
        code: {type: string, maxLength: 1024}
    EventReferral:
      description: 'EventReferral says which referral code has brought the customer of an event.'
      type: object
      properties:
        code: {type: string, maxLength: 1024}
        referrer_id: {type: string, maxLength: 255, description: 'Who has the code; not needed beside it.'}
    ReferralHolder:
      description: 'ReferralHolder is a customer who has a referral code, or was brought by it.'
      type: object
      required: [id, created_at, redeemable_id, redeemable_object, customer_id, holder_role, campaign_id, campaign_type, voucher_type, metadata, object]
      properties:
        id: {type: string}
        created_at: {type: string, format: date-time, description: 'Since when.'}
        redeemable_id: {type: string}
        redeemable_object: {type: string, const: voucher}
        customer_id: {type: string}
        holder_role: {type: string, enum: [REFERRER, REFEREE]}
        campaign_id: {type: string}
        campaign_type: {type: string, enum: [REFERRAL_PROGRAM]}
        voucher_type: {type: string, enum: [DISCOUNT_VOUCHER]}
        metadata: {type: object}
        object: {type: string, const: redeemable_holder}
    ReferralHolderList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ReferralHolder'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    ReferralHoldersAdd:
      description: 'ReferralHoldersAdd names customers whom a referral code has brought.'
      type: object
      required: [holders]
      properties:
        holders: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/CustomerRequest'}}
        metadata: {type: object, description: 'Of each of them.'}
    ReferralHoldersAdded:
      description: 'ReferralHoldersAdded has them as holders.'
      type: object
      required: [holders]
      properties:
        holders: {type: array, items: {$ref: '#/components/schemas/ReferralHolder'}}
    PointsChange:
      description: 'PointsChange is the body of POST /v1/loyalties/members/{id}/balance.'
      type: object
      required: [points]
      properties:
        points: {type: integer, description: 'Negative to take off.'}
        expiration_type: {type: string, enum: [PROGRAM_RULES, NON_EXPIRING, CUSTOM_DATE], default: PROGRAM_RULES, description: 'When added points end: as the program says, never, or with expiration_date. Of points that are taken off, those go first that end first.'}
        expiration_date: {type: string, description: 'A day or a time. For CUSTOM_DATE, where it is required.'}
        source_id: {type: string, maxLength: 255, description: 'It names the change: a second one with it is answered with the first.'}
        reason: {type: string}
    PointsChanged:
      description: 'PointsChanged is its answer. total and balance are both what the card has afterwards.'
      type: object
      required: [balance, object, operation_type, points, related_object, total, type]
      properties:
        points: {type: integer}
        total: {type: integer}
        balance: {type: integer}
        type: {type: string, enum: [gift_voucher, loyalty_card]}
        object: {type: string, const: balance}
        operation_type: {type: string, enum: [MANUAL, AUTOMATIC]}
        related_object: {$ref: '#/components/schemas/ObjectRef'}
        replayed: {type: boolean, description: 'An addition to the Voucherify API. This answer repeats an earlier one, and nothing was changed.'}
    EarningRule:
      description: 'EarningRule gives the members of a program points for their orders.'
      type: object
      required: [active, automation_id, created_at, event, id, loyalty, metadata, object, source, validation_rule_id]
      properties:
        id: {type: string}
        tier_mapping: {$ref: '#/components/schemas/TierMapping', description: 'Ours: in the list of a tier, what that makes of the points.'}
        validation_rule_id: {type: [string, 'null'], description: 'The validation rule that an order must meet.'}
        loyalty: {$ref: '#/components/schemas/EarnedPoints'}
        event: {type: string, description: 'order.paid, or the name of a custom event.'}
        source: {$ref: '#/components/schemas/EarningSource'}
        active: {type: boolean}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        pending_points: {$ref: '#/components/schemas/PendingPeriod', description: 'For how long the points of an order are pending. Absent: they come at once.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'When the points of this rule end. Absent: as the program says.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        metadata: {type: object}
        automation_id: {type: string, description: 'The id once more.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: earning_rule}
    EarningSource:
      description: 'EarningSource says to which program a rule belongs, and what customers read of it.'
      type: object
      required: [object_id, object_type]
      properties:
        banner: {type: string}
        object_id: {type: string}
        object_type: {type: string, enum: [campaign]}
    EarnedPoints:
      description: 'EarnedPoints says how many points an order earns.'
      type: object
      properties:
        type: {type: string, enum: [FIXED, PROPORTIONAL]}
        points: {type: integer, minimum: 1, description: 'Those of FIXED.'}
        calculation_type: {type: string, enum: [ORDER_AMOUNT, ORDER_TOTAL_AMOUNT, ORDER_METADATA, ORDER_ITEMS_QUANTITY, ORDER_ITEMS_AMOUNT, ORDER_ITEMS_SUBTOTAL_AMOUNT, CUSTOM_EVENT_METADATA], description: 'Of what PROPORTIONAL points are a share, and which of the fields below has the rate.'}
        order: {$ref: '#/components/schemas/EarnedByOrder'}
        order_items: {$ref: '#/components/schemas/EarnedByItems'}
        custom_event: {$ref: '#/components/schemas/EarnedByEvent'}
    EarnedByEvent:
      description: 'EarnedByEvent has the rate for a number in the metadata of a custom event.'
      type: object
      properties:
        metadata: {$ref: '#/components/schemas/EarningRate'}
    EarnedByOrder:
      description: 'EarnedByOrder has the rate for the order as a whole: before its discounts, after them, or for a number in its metadata.'
      type: object
      properties:
        amount: {$ref: '#/components/schemas/EarningRate'}
        total_amount: {$ref: '#/components/schemas/EarningRate'}
        metadata: {$ref: '#/components/schemas/EarningRate'}
    EarnedByItems:
      description: 'EarnedByItems has the rate for certain lines: for units, or amounts before or after the discounts of the lines.'
      type: object
      properties:
        quantity: {$ref: '#/components/schemas/EarningRate'}
        amount: {$ref: '#/components/schemas/EarningRate'}
        subtotal_amount: {$ref: '#/components/schemas/EarningRate'}
    EarningRate:
      description: 'EarningRate is points for each full every: for every 100 of an amount, one point.'
      type: object
      properties:
        every: {type: integer, minimum: 1}
        points: {type: integer, minimum: 1}
        property: {type: string, maxLength: 255, description: 'The member of the order''s metadata that is counted.'}
        object: {type: string, enum: [products_collection, product, sku]}
        id: {type: string, maxLength: 255, description: 'With object, whose lines count; applicable_to names several.'}
        applicable_to: {type: array, items: {$ref: '#/components/schemas/EarningTarget'}}
    EarningTarget:
      description: 'EarningTarget names a product, a SKU or a collection.'
      type: object
      properties:
        object: {type: string, enum: [products_collection, product, sku]}
        id: {type: string, maxLength: 255}
    EarningRuleCreate:
      description: 'EarningRuleCreate is an element of the body of POST /v1/loyalties/{id}/earning-rules.'
      type: object
      required: [loyalty]
      properties:
        event: {type: string, maxLength: 255, default: order.paid, description: 'order.paid, or the name of a custom event.'}
        loyalty: {$ref: '#/components/schemas/EarnedPoints'}
        validation_rule_id: {type: string, maxLength: 255, description: 'The validation rule that an order must meet. One that counts redemptions is refused.'}
        source: {$ref: '#/components/schemas/EarningSourceAsked'}
        active: {type: boolean, default: true}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        pending_points: {$ref: '#/components/schemas/PendingPeriod', description: 'For how long the points of an order are pending. Absent: they come at once.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'When the points of this rule end. Absent: as the program says.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'From 0, Sunday, to 6, Saturday.'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        metadata: {type: object}
    EarningSourceAsked:
      description: 'EarningSourceAsked is EarningSource in a request.'
      type: object
      properties:
        banner: {type: string}
    EarningRuleUpdate:
      description: 'EarningRuleUpdate is the body of PUT /v1/loyalties/{id}/earning-rules/{id}. loyalty is replaced as a whole; null clears a field.'
      type: object
      properties:
        loyalty: {$ref: '#/components/schemas/EarnedPoints'}
        validation_rule_id: {type: [string, 'null'], maxLength: 255}
        source: {$ref: '#/components/schemas/EarningSourceAsked'}
        active: {type: boolean}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        pending_points: {$ref: '#/components/schemas/PendingPeriod', description: 'null: they come at once.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'null: as the program says.'}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        metadata: {type: [object, 'null']}
    PointsEstimateRequest:
      description: 'PointsEstimateRequest asks what an order would earn. One that has only its id or source_id is the one that is kept.'
      type: object
      required: [order]
      properties:
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        order: {$ref: '#/components/schemas/Order'}
    PointsEstimate:
      description: 'PointsEstimate is what an order would earn if it were paid now.'
      type: object
      required: [campaign, points_estimation, member]
      properties:
        campaign: {$ref: '#/components/schemas/EstimatedProgram'}
        points_estimation: {type: integer}
        member: {type: boolean, description: 'Ours: the customer has a card. Without one she earns only where the program has auto_join.'}
    EstimatedProgram:
      description: 'EstimatedProgram names the program of an estimate.'
      type: object
      required: [id, name, object]
      properties:
        id: {type: string}
        name: {type: string}
        object: {type: string, const: campaign}
    LoyaltyTier:
      description: 'LoyaltyTier is a level of a program, with what its members earn and pay otherwise than others.'
      type: object
      required: [id, name, campaign_id, points, config, earning_rules, rewards, metadata, created_at, object]
      properties:
        id: {type: string}
        name: {type: string}
        campaign_id: {type: string}
        points: {$ref: '#/components/schemas/TierPoints'}
        config: {$ref: '#/components/schemas/TierConfig'}
        earning_rules: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'By the ids of earning rules.'}
        rewards: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'By the ids of rewards, or of their assignments.'}
        metadata: {type: object}
        created_at: {type: string, format: date-time}
        object: {type: string, const: loyalty_tier}
    LoyaltyTierList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/LoyaltyTier'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    LoyaltyTierCreate:
      description: 'LoyaltyTierCreate is an element of the body of POST /v1/loyalties/{id}/tiers.'
      type: object
      required: [name, points]
      properties:
        name: {type: string, maxLength: 200}
        points: {$ref: '#/components/schemas/TierPoints'}
        earning_rules: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'By the ids of earning rules.'}
        rewards: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'By the ids of rewards, or of their assignments.'}
        metadata: {type: object}
    TierPoints:
      description: 'TierPoints are those with which a member is in a tier, both bounds included. Without to there is no upper one.'
      type: object
      required: [from]
      properties:
        from: {type: integer, minimum: 0}
        to: {type: integer, minimum: 0}
    TierConfig:
      description: 'TierConfig has the points of a tier once more.'
      type: object
      required: [points]
      properties:
        points: {$ref: '#/components/schemas/TierPoints'}
    TierMapping:
      description: 'TierMapping says what becomes of points in a tier: so many times as much, or a number of its own.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [MULTIPLY, CUSTOM]}
        multiplier: {type: number, minimum: 0, maximum: 1000, description: 'With at most two decimals.'}
        points: {type: integer, minimum: 0}
    TiersExpiration:
      description: 'TiersExpiration says by which points members of a program reach its tiers, and for how long they keep them.'
      type: object
      properties:
        qualification_type: {type: string, enum: [BALANCE, POINTS_IN_PERIOD]}
        qualification_period: {type: string, enum: [MONTH, QUARTER, HALF_YEAR, YEAR]}
        start_date: {$ref: '#/components/schemas/TierStart'}
        expiration_date: {$ref: '#/components/schemas/TierEnd'}
    TierStart:
      description: 'TierStart says when a tier begins.'
      type: object
      properties:
        type: {type: string, enum: [IMMEDIATE]}
    TierEnd:
      description: 'TierEnd says when a tier ends.'
      type: object
      properties:
        type: {type: string, enum: [BALANCE_DROP, CUSTOM, END_OF_PERIOD, END_OF_NEXT_PERIOD]}
        extend: {type: string, maxLength: 64, description: 'An ISO 8601 duration that is added.'}
        rounding: {$ref: '#/components/schemas/TierRounding'}
    TierRounding:
      description: 'TierRounding moves the end of a tier to that of its month, quarter, half or year.'
      type: object
      properties:
        type: {type: string, enum: [MONTH, QUARTER, HALF_YEAR, YEAR, CUSTOM]}
        strategy: {type: string, enum: [END]}
        unit: {type: string, enum: [MONTH]}
        value: {type: integer, minimum: 0, maximum: 11, description: 'With CUSTOM the next month of this number, from 0 for January.'}
    EarningRuleList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/EarningRule'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    Reward:
      description: 'Reward is something that members of loyalty programs get for points.'
      type: object
      required: [attributes, created_at, id, metadata, name, object, parameters, redeemed, stock, type]
      properties:
        id: {type: string}
        name: {type: string}
        stock: {type: [integer, 'null'], description: 'null: it is not counted.'}
        redeemed: {type: [integer, 'null'], description: 'null: it is not counted.'}
        attributes: {$ref: '#/components/schemas/RewardAttributes'}
        metadata: {type: object}
        type: {type: string, enum: [CAMPAIGN, COIN, MATERIAL]}
        parameters: {$ref: '#/components/schemas/RewardParameters'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: reward}
    RedeemedReward:
      description: 'RedeemedReward is the reward that a redemption of points was for.'
      type: object
      required: [attributes, created_at, id, metadata, name, object, parameters, redeemed, stock, type, assignment_id]
      properties:
        id: {type: string}
        name: {type: string}
        stock: {type: [integer, 'null'], description: 'null: it is not counted.'}
        redeemed: {type: [integer, 'null'], description: 'null: it is not counted.'}
        attributes: {$ref: '#/components/schemas/RewardAttributes'}
        metadata: {type: object}
        type: {type: string, enum: [CAMPAIGN, COIN, MATERIAL]}
        parameters: {$ref: '#/components/schemas/RewardParameters'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: reward}
        assignment_id: {type: string}
        voucher: {$ref: '#/components/schemas/Voucher', description: 'The code that the member got.'}
    RewardAttributes:
      description: 'RewardAttributes are for who shows the reward.'
      type: object
      properties:
        image_url: {type: string, maxLength: 2048}
        description: {type: string}
    RewardParameters:
      description: 'RewardParameters say what the member gets: a code of a campaign, a product, or money off an order.'
      type: object
      properties:
        campaign: {$ref: '#/components/schemas/RewardCampaign'}
        product: {$ref: '#/components/schemas/RewardProduct'}
        coin: {$ref: '#/components/schemas/RewardCoin'}
    RewardCoin:
      description: 'RewardCoin lets points pay: points_ratio of them, or one, are worth exchange_ratio.'
      type: object
      required: [exchange_ratio]
      properties:
        exchange_ratio: {type: number, description: 'In whole units of the currency of the project, with at most two decimals: 20 is 20.00.'}
        points_ratio: {type: integer, minimum: 1}
    RewardCampaign:
      description: 'RewardCampaign is the campaign whose codes are given: one of the type AUTO_UPDATE. Its type follows from it.'
      type: object
      properties:
        id: {type: string, maxLength: 255}
        type: {type: string, maxLength: 255}
    RewardProduct:
      description: 'RewardProduct names a product, or one SKU of it.'
      type: object
      properties:
        id: {type: string, maxLength: 255}
        sku_id: {type: string, maxLength: 255}
    RewardPut:
      description: 'RewardPut creates a reward, or changes the fields that it has.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        updated_at: {type: string, format: date-time, description: 'Says that the request is a copy of the reward, and from when. One that would undo a later change is refused with outdated_copy.'}
        created_at: {type: string, format: date-time, description: 'Says that the request is a copy of the reward. Without updated_at it is one from before any change.'}
        parameters: {$ref: '#/components/schemas/RewardParameters'}
        attributes: {$ref: '#/components/schemas/RewardAttributes'}
        metadata: {type: object}
    RewardAssignment:
      description: 'RewardAssignment says how many points a reward costs in a program.'
      type: object
      required: [created_at, id, object, parameters, related_object_id, related_object_type, reward_id]
      properties:
        id: {type: string}
        reward_id: {type: string}
        related_object_id: {type: string}
        related_object_type: {type: string, enum: [campaign]}
        parameters: {$ref: '#/components/schemas/AssignmentParameters'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: reward_assignment}
    AssignmentParameters:
      description: 'AssignmentParameters have the price.'
      type: object
      properties:
        loyalty: {$ref: '#/components/schemas/RewardPrice'}
    RewardPrice:
      description: 'RewardPrice is in points.'
      type: object
      properties:
        points: {type: integer, minimum: 1}
    RewardAssign:
      description: 'RewardAssign makes or changes an assignment. The path names the program or the reward, and the body the other.'
      type: object
      properties:
        campaign: {type: string, maxLength: 255}
        reward: {type: string, maxLength: 255}
        parameters: {$ref: '#/components/schemas/AssignmentParameters'}
    MemberReward:
      description: 'MemberReward is a reward that a member can have.'
      type: object
      required: [assignment, object, reward]
      properties:
        reward: {$ref: '#/components/schemas/Reward'}
        assignment: {$ref: '#/components/schemas/RewardAssignment'}
        object: {type: string, enum: [loyalty_reward, loyalty_tier_reward]}
    RewardList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Reward'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    RewardAssignmentList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/RewardAssignment'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    MemberRewardList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/MemberReward'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    PublicationCreate:
      description: 'PublicationCreate is the body of POST /v1/publications. It names a voucher or a campaign; customer, voucher and campaign may be whole objects as they were read.'
      type: object
      required: [customer]
      properties:
        customer: {oneOf: [{$ref: '#/components/schemas/CustomerRequest'}, {type: string, description: 'Her source id, or her id.'}]}
        voucher:
          description: 'A code that goes to the customer.'
          oneOf: [{type: string}, {type: object, properties: {code: {type: string}}}]
        campaign:
          description: 'Codes of a campaign that nobody has; its name or id.'
          oneOf:
            - {type: string}
            - {type: object, properties: {name: {type: string}, id: {type: string}, count: {type: integer, minimum: 1, maximum: 50, default: 1}}}
        source_id: {type: string, maxLength: 255, description: 'What the caller calls the publication. A second one of the campaign with it is answered with the first.'}
        join_once: {type: boolean, description: 'An addition to the Voucherify API. As in the query.'}
        channel: {type: string, maxLength: 255}
        metadata: {type: object}
    PublishedTo:
      description: 'PublishedTo is the customer of a publication. Strict clients require the last three; GET /v1/customers/{customerId} has what they say.'
      type: object
      required: [id, loyalty, object, referrals, summary]
      properties:
        id: {type: string}
        source_id: {type: string}
        name: {type: string}
        email: {type: string}
        metadata: {type: object}
        object: {type: string, const: customer}
        summary: {type: 'null'}
        loyalty: {type: 'null'}
        referrals: {type: 'null'}
    Publication:
      description: 'Publication is what gave codes to a customer. The codes are shown as they are now.'
      type: object
      required: [id, object, created_at, customer_id, source_id, channel, metadata, result, customer, vouchers_id]
      properties:
        id: {type: string}
        object: {type: string, const: publication}
        created_at: {type: string, format: date-time}
        customer_id: {type: string}
        tracking_id: {type: string, description: 'The source_id of the customer.'}
        source_id: {type: [string, 'null']}
        channel: {type: string}
        metadata: {type: object}
        result: {type: string, enum: [SUCCESS]}
        customer: {$ref: '#/components/schemas/PublishedTo'}
        vouchers_id: {type: array, items: {type: string}}
        voucher: {$ref: '#/components/schemas/Voucher', description: 'Of a publication of one code.'}
        vouchers: {type: array, items: {type: string}, description: 'The codes of a publication of several.'}
        replayed: {type: boolean, description: 'An addition to the Voucherify API. The customer had this already, and nothing was changed.'}
    HeldRedeemable:
      description: 'HeldRedeemable is a code in the wallet of a customer.'
      type: object
      required: [id, created_at, redeemable_id, redeemable_object, customer_id, holder_role, voucher_type, redeemable, object]
      properties:
        id: {type: string}
        created_at: {type: string, format: date-time, description: 'When the customer got it.'}
        redeemable_id: {type: string}
        redeemable_object: {type: string, const: voucher}
        customer_id: {type: string}
        holder_role: {type: string, enum: [OWNER, REFERRER, REFEREE]}
        campaign_id: {type: string}
        campaign_type: {type: string}
        voucher_type: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}
        redeemable: {$ref: '#/components/schemas/RedeemableDetails'}
        object: {type: string, const: redeemable_holder}
    RedeemableDetails:
      description: 'RedeemableDetails are the code itself, and whether it can be used now.'
      type: object
      required: [type, voucher, status]
      properties:
        type: {type: string, const: voucher}
        voucher: {$ref: '#/components/schemas/Voucher'}
        status: {type: string, enum: [ACTIVE, USED, DISABLED, NOT_ACTIVE_YET, EXPIRED, NO_BALANCE]}
    PublicationList:
      description: One page of a list.
      type: object
      required: [object, data_ref, publications, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: publications}
        publications: {type: array, items: {$ref: '#/components/schemas/Publication'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    RedeemableList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/HeldRedeemable'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    VoucherList:
      description: One page of a list.
      type: object
      required: [object, data_ref, vouchers, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: vouchers}
        vouchers: {type: array, items: {$ref: '#/components/schemas/Voucher'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    CampaignList:
      description: One page of a list.
      type: object
      required: [object, data_ref, campaigns, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: campaigns}
        campaigns: {type: array, items: {$ref: '#/components/schemas/Campaign'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    RedemptionList:
      description: One page of a list.
      type: object
      required: [object, data_ref, redemptions, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: redemptions}
        redemptions: {type: array, items: {oneOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/Rollback'}]}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    VoucherRedemptionList:
      description: One page of a list.
      type: object
      required: [object, data_ref, redemption_entries, total, has_more, quantity, redeemed_quantity, url]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: redemption_entries}
        redemption_entries: {type: array, items: {oneOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/Rollback'}]}}
        url: {type: string, description: 'The path of this list.'}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
        quantity: {type: [integer, 'null']}
        redeemed_quantity: {type: integer}
        redeemed_amount: {type: integer}
    CustomerList:
      description: One page of a list.
      type: object
      required: [object, data_ref, customers, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: customers}
        customers: {type: array, items: {$ref: '#/components/schemas/Customer'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    AsyncActionList:
      description: One page of a list.
      type: object
      required: [object, data_ref, async_actions, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: async_actions}
        async_actions: {type: array, items: {$ref: '#/components/schemas/AsyncAction'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    TransactionList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Transaction'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    EventList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Event'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
    FindRequest:
      description: 'FindRequest is the body of POST /v1/find.'
      type: object
      required: [text]
      properties:
        text: {type: string, maxLength: 255, description: 'What somebody has in hand: a code or its last four characters, a customer''s id, e-mail address or phone number, the number of an order, the id of a redemption or a request, a part of a campaign''s name.'}
    Found:
      description: 'Found is something that a text leads to. It has enough to tell it from others; its own path has the rest.'
      type: object
      required: [object, by]
      properties:
        object: {type: string, enum: [campaign, customer, order, redemption, redemption_rollback, refusal, voucher]}
        id: {type: string, description: 'Of a refusal it is the id of the voucher.'}
        by: {type: string, enum: [id, code, last_four, source_id, email, phone, name, customer, request_id], description: 'What was recognised. A code by customer is held by the customer whom the text names.'}
        code: {type: string}
        campaign: {type: string}
        name: {type: string}
        source_id: {type: string, description: 'Of a refusal it is the number of the order.'}
        email: {type: string}
        type: {type: string}
        status: {type: string, description: 'Of a voucher it is DELETED or absent. People who read liability find deleted gift cards, and read their ledgers and timelines by id.'}
        key: {type: string, description: 'Why a redemption was refused.'}
        amount: {type: integer, description: 'What an order costs, or what a card has left.'}
        currency: {type: string}
        created_at: {type: string, format: date-time}
    FoundList:
      description: All that was found.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Found'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Refusal:
      description: 'Refusal is one redemption that was refused, as the node that refused it keeps it in memory. A refusal changes nothing, so it is in no list of redemptions.'
      type: object
      required: [object, key, created_at]
      properties:
        object: {type: string, const: refusal}
        key: {type: string, description: 'The key of the error that was answered.'}
        limit_scope: {$ref: '#/components/schemas/LimitScope'}
        cause: {$ref: '#/components/schemas/RefusalCause'}
        validation_rule_id: {type: string, description: 'The validation rule that refused.'}
        code_last_four: {type: string, description: 'The last four characters of the code that was asked for; absent for a short one.'}
        voucher_id: {type: string}
        campaign_id: {type: string}
        customer_id: {type: string}
        order_source_id: {type: string}
        has_order: {type: boolean, description: 'For members of the team: an order of that number is known. A refused request makes none.'}
        branch_id: {type: string, description: 'Where it was refused; absent in no branch.'}
        request_id: {type: string}
        created_at: {type: string, format: date-time}
    RefusalCause:
      type: string
      description: 'What stood in the way, where the key does not say it: the scope of the limit that was reached or whose rest was reserved, paused for a campaign that was paused, or least_amount, least_quantity, too_much, goods_missing or goods_excluded for the first thing that the cart lacked, first_order for a customer who had ordered before, rule for another condition of a validation rule, other_holder for a code of another customer, or code_off, code_not_begun and code_ended where it is the code and not its campaign. More may come.'
    RefusalList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more, as_of, since, dropped]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Refusal'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at.'}
        since: {type: string, format: date-time, description: 'When the node that started last began to keep them.'}
        dropped: {type: integer, minimum: 0, description: 'Refusals since then that newer ones have replaced.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not answer: what they refused is not in the list.'}
    RefusalCounts:
      description: 'RefusalCounts are the counters of all nodes.'
      type: object
      required: [object, data_ref, data, total, as_of, since, may_miss_seconds]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/RefusalCount'}}
        total: {type: integer, minimum: 0, description: 'The sum of all counts, not the number of rows.'}
        as_of: {type: string, format: date-time, description: 'The instant of the answer: every refusal before it is counted, but for may_miss_seconds.'}
        since: {type: string, format: date-time, description: 'The earliest instant of which all counters are kept still.'}
        may_miss_seconds: {type: integer, minimum: 0, description: 'How many seconds of refusals crashes may have taken out of the range.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not answer: what they refused is not counted.'}
    RefusalCount:
      description: 'RefusalCount counts the refusals of one step of time, campaign, key and operation.'
      type: object
      required: [key, operation, count]
      properties:
        time: {type: string, format: date-time, description: 'When the step begins; absent when the whole range is one step.'}
        campaign_id: {type: string}
        key: {type: string}
        cause: {$ref: '#/components/schemas/RefusalCause'}
        operation: {type: string, enum: [redemption, validation]}
        count: {type: integer, minimum: 0}
    Liability:
      description: 'Liability is what is owed on gift cards, and what changed it from one instant to another.'
      type: object
      required: [object, as_of, data]
      properties:
        object: {type: string, const: liability}
        campaign_id: {type: string, description: 'Present when the question was about one campaign.'}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        as_of: {type: string, format: date-time, description: 'The instant up to which nothing is missing. Once it has reached to, the answer never changes.'}
        data: {type: array, items: {$ref: '#/components/schemas/CurrencyLiability'}}
        origins: {type: array, items: {$ref: '#/components/schemas/OriginLiability'}, description: 'The same by where the money came from: the rows of a currency sum up to that in data.'}
    Branch:
      description: 'A store of the shop. Nothing is redeemed or sold in one that is not active. A server names the one that it asks for in the header X-Scrip-Branch.'
      type: object
      required: [active, created_at, id, name, object]
      properties:
        id: {type: string}
        object: {type: string, enum: [branch]}
        source_id: {type: string}
        name: {type: string}
        active: {type: boolean}
        created_at: {type: string, format: date-time}
    BranchPut:
      type: object
      properties:
        source_id: {type: string, maxLength: 255}
        name: {type: string, maxLength: 100}
        active: {type: boolean}
    Till:
      description: 'A checkout of a branch. Whoever asks with one of its keys, or is one of its members, is at it.'
      type: object
      required: [active, branch_id, created_at, id, key_ids, member_ids, name, object]
      properties:
        id: {type: string}
        object: {type: string, enum: [till]}
        source_id: {type: string}
        name: {type: string}
        branch_id: {type: string}
        key_ids: {type: array, items: {type: string}}
        member_ids: {type: array, items: {type: string}}
        active: {type: boolean}
        created_at: {type: string, format: date-time}
    TillPut:
      description: 'A list is replaced as a whole. A key or a member is at one till of a project.'
      type: object
      properties:
        source_id: {type: string, maxLength: 255}
        name: {type: string, maxLength: 100}
        branch_id: {type: string, maxLength: 255}
        key_ids: {type: array, items: {type: string, maxLength: 255}}
        member_ids: {type: array, items: {type: string, maxLength: 255}}
        active: {type: boolean}
    BranchBudget:
      description: 'Without branch_id it is of all that was redeemed in no branch.'
      type: object
      required: [limits]
      properties:
        branch_id: {type: string}
        branch: {type: string}
        limits: {type: array, items: {$ref: '#/components/schemas/LimitUsage'}}
    DaySums:
      description: 'In each currency the tills sum up to their branch, and the branches to the total. Once as_of has reached to, the numbers never change. till and branch name where the caller is, in the day of a till.'
      type: object
      required: [as_of, branches, date, from, object, tills, to, total]
      properties:
        object: {type: string, enum: [day_sums]}
        date: {type: string, format: date}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        as_of: {type: string, format: date-time}
        till: {type: string}
        branch: {type: string}
        total: {type: array, items: {$ref: '#/components/schemas/DayRow'}}
        branches: {type: array, items: {$ref: '#/components/schemas/DayRow'}}
        tills: {type: array, items: {$ref: '#/components/schemas/DayRow'}}
    DayRow:
      description: 'Sums in minor units. Among branches a row without branch_id is of no branch; among tills one without till_id is of no till. What is undone counts where and when it is undone.'
      type: object
      required: [canceled_amount, cards_canceled, cards_sold, currency, discount_amount, discount_back_amount, gift_amount, gift_back_amount, redemptions, rollbacks, sold_amount]
      properties:
        branch_id: {type: string}
        branch: {type: string}
        till_id: {type: string}
        till: {type: string}
        currency: {type: string}
        redemptions: {type: integer, format: int64}
        discount_amount: {type: integer, format: int64}
        gift_amount: {type: integer, format: int64}
        cards_sold: {type: integer, format: int64}
        sold_amount: {type: integer, format: int64}
        rollbacks: {type: integer, format: int64}
        discount_back_amount: {type: integer, format: int64}
        gift_back_amount: {type: integer, format: int64}
        cards_canceled: {type: integer, format: int64, description: 'Sold cards that came back with a return, or whose order was cancelled or written without them.'}
        canceled_amount: {type: integer, format: int64}
    BranchList:
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, enum: [list]}
        data_ref: {type: string, enum: [data]}
        data: {type: array, items: {$ref: '#/components/schemas/Branch'}}
        total: {type: integer, format: int64}
        has_more: {type: boolean}
        next_cursor: {type: string}
    TillList:
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, enum: [list]}
        data_ref: {type: string, enum: [data]}
        data: {type: array, items: {$ref: '#/components/schemas/Till'}}
        total: {type: integer, format: int64}
        has_more: {type: boolean}
        next_cursor: {type: string}
    BranchBudgetList:
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, enum: [list]}
        data_ref: {type: string, enum: [data]}
        data: {type: array, items: {$ref: '#/components/schemas/BranchBudget'}}
        total: {type: integer, format: int64}
        has_more: {type: boolean}
        next_cursor: {type: string}
    OwedCards:
      type: object
      required: [object, data_ref, data, has_more]
      properties:
        object: {type: string, enum: [list]}
        data_ref: {type: string, enum: [data]}
        data: {type: array, items: {$ref: '#/components/schemas/OwedCard'}}
        has_more: {type: boolean}
        next_cursor: {type: string}
    OwedCard:
      type: object
      description: A gift card with what it held at an instant. Everything else is said of it as it is now.
      required: [voucher_id, code, origin, currency, owed, created_at]
      properties:
        voucher_id: {type: string}
        code: {type: string}
        campaign_id: {type: string}
        campaign: {type: string}
        origin: {type: string}
        currency: {type: string}
        owed: {type: integer, format: int64, description: In minor units.}
        created_at: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        deleted: {type: boolean, description: It was deleted since.}
    CurrencyLiability:
      description: 'CurrencyLiability is what is owed in one currency, in minor units. closing = opening + issued + added - removed - redeemed + refunded - deleted.'
      type: object
      required: [currency, opening, issued, added, removed, redeemed, refunded, deleted, closing]
      properties:
        currency: {type: string}
        opening: {type: integer}
        issued: {type: integer, minimum: 0, description: 'On new cards: created, generated or imported.'}
        added: {type: integer, minimum: 0, description: 'To cards that were there, but not by rollbacks.'}
        removed: {type: integer, minimum: 0, description: 'From them, but not by redemptions.'}
        redeemed: {type: integer, minimum: 0}
        refunded: {type: integer, minimum: 0, description: 'Given back by rollbacks.'}
        deleted: {type: integer, minimum: 0, description: 'Left on cards that were deleted, alone or with their campaign.'}
        closing: {type: integer}
        issued_sold: {type: integer, minimum: 0, description: 'The part of issued that orders have paid for.'}
        added_sold: {type: integer, minimum: 0, description: 'The part of added that orders have paid for, as on blank cards.'}
        added_goodwill: {type: integer, minimum: 0, description: 'The part of added that was given as goodwill.'}
        added_replaced: {type: integer, minimum: 0, description: 'The part of added that came from lost cards.'}
        removed_canceled: {type: integer, minimum: 0, description: 'The part of removed that orders do not pay for any more.'}
        removed_replaced: {type: integer, minimum: 0, description: 'The part of removed that went to the cards that replace lost ones.'}
    OriginLiability:
      description: 'OriginLiability is what is owed on the cards of one currency whose money came from one origin. issued on cards that were brought along is what they held when they came: an opening balance, and no sale.'
      type: object
      required: [origin, currency, opening, issued, added, removed, redeemed, refunded, deleted, closing]
      properties:
        origin: {type: string, enum: [SOLD, GIVEN_AWAY, GOODWILL, BROUGHT_ALONG]}
        currency: {type: string}
        opening: {type: integer}
        issued: {type: integer, minimum: 0}
        added: {type: integer, minimum: 0}
        removed: {type: integer, minimum: 0}
        redeemed: {type: integer, minimum: 0}
        refunded: {type: integer, minimum: 0}
        deleted: {type: integer, minimum: 0}
        closing: {type: integer}
        issued_sold: {type: integer, minimum: 0}
        added_sold: {type: integer, minimum: 0}
        added_goodwill: {type: integer, minimum: 0}
        added_replaced: {type: integer, minimum: 0}
        removed_canceled: {type: integer, minimum: 0}
        removed_replaced: {type: integer, minimum: 0}
    APIKeyList:
      description: One page of a list.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/APIKey'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: 'Present and true when total was not counted exactly.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'The cursor parameter of the next page; opaque.'}
        more_starting_after: {type: string, description: 'The starting_after_id parameter of the next page of transactions.'}
        as_of: {type: string, format: date-time, description: 'The instant that the answer stands at; absent when it is linearizable.'}
