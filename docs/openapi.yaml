openapi: 3.1.0
info:
  title: Scrip
  version: 1.7.0-next
  summary: Redemption engine for coupons, vouchers and gift cards.
  description: |
    Scrip is compatible with Voucherify API v1: paths, field names, status values and error keys match, so its SDKs only
    need a new base URL. Additions are marked *Scrip extension*.

    ## Authentication

    Send an API key in the `X-App-Id` and `X-App-Token` headers, or exchange it for a bearer token at `POST
    /v1/oauth/token`. The key determines the project.

    ## Requests

    Amounts are integers in the minor unit of the currency: 500 is 5.00 USD, or 500 JPY. Timestamps are RFC 3339 in UTC,
    with milliseconds. Send an `Idempotency-Key` header to retry a `POST` safely.

    Unknown fields are rejected, except after payment and with the defaults `voucherify`; see
    `docs/reference/api.md`. `null` means absent unless the field is nullable. Unsupported Voucherify fields that would
    restrict, reserve or discount are rejected with `not_supported`.

    ## Examples

    The examples are tested against `scrip serve --demo`, and those for validating and redeeming work there as they are.
    Others refer to objects that you create first. `…` shortens an ID or secret, and responses omit most optional fields.

    ## Errors

    Every error has a stable `key`, documented in `docs/errors`, and an `outcome`: `not_done` if the request had no
    effect, or `unknown` if it may have succeeded.

    ## Voucherify defaults

    A response with the header `X-Defaults: voucherify` may omit the fields in its operation's `x-voucherify-omits` list
    when they are empty. Only API keys of projects with Voucherify defaults receive such responses.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - {url: 'http://127.0.0.1:8080'}
security:
  - {appId: [], appToken: []}
  - {bearer: []}
tags:
  - {name: Validations, description: 'Check and reserve codes, and find eligible offers.'}
  - {name: Redemptions, description: 'Redeem codes and review over-limit sales.'}
  - {name: Refunds, description: 'Roll back redemptions and return items.'}
  - {name: Orders, description: 'Orders, changes after redemption and order history.'}
  - {name: Stores and registers, description: 'Stores (`branches`), registers (`tills`) and daily totals.'}
  - {name: Vouchers, description: 'Discount codes, gift cards and loyalty cards, each identified by a code.'}
  - {name: Gift cards, description: 'Balances, transactions, sales and replacement.'}
  - {name: Campaigns, description: 'Sets of codes with shared terms, limits and budgets.'}
  - {name: Promotions, description: 'Discounts that apply without a code.'}
  - {name: Validation rules, description: 'Conditions on orders and customers.'}
  - {name: Publications, description: 'Assignment of codes to customers.'}
  - {name: Categories, description: 'Groups of offers, used by stacking rules.'}
  - {name: Customers, description: 'Profiles, consents and activity.'}
  - {name: Segments, description: 'Static and filter-based groups of customers.'}
  - {name: Automations, description: 'Scheduled codes and reminders.'}
  - {name: Products, description: 'Products, SKUs and collections.'}
  - {name: Loyalty programs, description: 'Programs and their tiers.'}
  - {name: Loyalty members, description: 'Loyalty cards and their points.'}
  - {name: Earning rules, description: 'Points for orders and custom events.'}
  - {name: Rewards, description: 'Rewards and their prices in points.'}
  - {name: Referrals, description: 'Referrers and referees.'}
  - {name: Code imports, description: 'Import codes from files and other systems.'}
  - {name: Exports, description: 'Export data to files.'}
  - {name: Jobs, description: 'Background imports, code generation and bulk changes.'}
  - {name: Reports, description: 'Campaign statistics, liability and declines.'}
  - {name: Search, description: 'Look up any resource from one string.'}
  - {name: Events, description: 'List, stream and track events.'}
  - {name: Webhooks, description: 'Event delivery over HTTP.'}
  - {name: Queues, description: 'Sinks publish events, and sources consume commands.'}
  - {name: Browser API, description: 'Requests with public keys, customer tokens and brute-force protection.'}
  - {name: Customer portal, description: 'Self-service for signed-in customers.'}
  - {name: API keys, description: 'API keys and OAuth access tokens.'}
  - {name: Projects, description: 'Projects, settings and stacking rules.'}
  - {name: Metadata schemas, description: 'Validation of custom fields.'}
  - {name: Users, description: 'Console users and their roles.'}
  - {name: Managed users, description: 'Users in the format of the Voucherify Management API.'}
  - {name: Account, description: 'Console sign-in, sessions and preferences.'}
  - {name: Approvals, description: 'Changes that a second user must approve.'}
  - {name: Audit log, description: 'The history of administrative changes.'}
  - {name: Emails, description: 'Templates and the outgoing queue.'}
  - {name: Health, description: 'Readiness and cluster status.'}
x-tagGroups:
  - {name: Checkout, tags: [Validations, Redemptions, Refunds, Orders, Stores and registers]}
  - {name: Offers, tags: [Vouchers, Gift cards, Campaigns, Promotions, Validation rules, Publications, Categories]}
  - {name: Customers and products, tags: [Customers, Segments, Automations, Products]}
  - {name: Loyalty, tags: [Loyalty programs, Loyalty members, Earning rules, Rewards, Referrals]}
  - {name: Data and integrations, tags: [Code imports, Exports, Jobs, Reports, Search, Events, Webhooks, Queues]}
  - {name: Customer-facing APIs, tags: [Browser API, Customer portal]}
  - {name: Administration, tags: [API keys, Projects, Metadata schemas, Users, Managed users, Account, Approvals, Audit log, Emails, Health]}
paths:
  /v1/vouchers:
    get:
      operationId: listVouchers
      tags: [Vouchers]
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
        - {name: read_out, in: query, schema: {type: string}, description: 'Looks up a complete code, ignoring spaces, dashes and case. Returns up to eight codes on a single page. *Scrip extension.*'}
        - $ref: '#/components/parameters/CategoryFilter'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createRandomVoucher
      tags: [Vouchers]
      summary: Create a voucher with a random code
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VoucherCreate'}
            example: {type: GIFT_VOUCHER, gift: {amount: 2500}, code_config: {pattern: 'GIFT-####-####-####'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: GIFT-…, type: GIFT_VOUCHER, gift: {amount: 2500, balance: 2500}, active: true, metadata: {}, is_referral_code: false,
                created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/import:
    post:
      operationId: importVouchers
      tags: [Code imports]
      summary: Import vouchers from JSON
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportKeepFreeShipping'
        - $ref: '#/components/parameters/ImportKeepSaleExclusion'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/VoucherCreate'}}
            example: [{code: FLYER-1, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}}]
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was created.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/importCSV:
    post:
      operationId: importVouchersCSV
      tags: [Code imports]
      summary: Import vouchers from a CSV file
      description: Adds each row to the campaign it names. Missing campaigns are created with the job, using the terms in the file.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportKeepFreeShipping'
        - $ref: '#/components/parameters/ImportKeepSaleExclusion'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was created.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}:
    get:
      operationId: getVoucher
      tags: [Vouchers]
      summary: Retrieve a voucher
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Code'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createVoucher
      tags: [Vouchers]
      summary: Create a voucher
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VoucherCreate'}
            example: {type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, redemption: {quantity: 1000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: SPRING-10, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, active: true, metadata: {},
                is_referral_code: false, redemption: {object: list, quantity: 1000, redeemed_quantity: 0, url: '/v1/vouchers/v_…'},
                created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateVoucher
      tags: [Vouchers]
      summary: Update a voucher
      description: 'Set a field to `null` to clear it.'
      parameters:
        - $ref: '#/components/parameters/Code'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VoucherUpdate'}
            example: {redemption: {quantity: 2000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: SPRING-10, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, active: true, metadata: {},
                is_referral_code: false, redemption: {object: list, quantity: 2000, redeemed_quantity: 0, url: '/v1/vouchers/v_…'},
                created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteVoucher
      tags: [Vouchers]
      summary: Delete a voucher
      description: 'The voucher''s redemptions are retained.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/ForceBalances'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/activation:
    post:
      operationId: activateCard
      tags: [Gift cards]
      summary: Activate a blank gift card
      description: 'Records the sale as a paid order with one line item, and returns once the card is funded. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CardActivation'}
            example: {amount: 2500, source_id: 'register-7/120'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SoldCard'}
              example: {number: 1, order_id: ord_…, status: DELIVERED, campaign_id: camp_…, amount: 2500, currency: USD, channel: page, code: PLASTIC-0001,
                object: sold_gift_card}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/top-ups:
    post:
      operationId: topUpCard
      tags: [Gift cards]
      summary: Sell a top-up for a gift card
      description: 'Adds credit that the customer has paid for. The amount must fit a gift card product of the card''s campaign and, without the `balances` permission, the daily sales limit. It counts as a card sale in the day''s totals. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CardTopUp'}
            example: {amount: 1000, source_id: 'register-7/121'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BalanceResponse'}
              example: {amount: 1000, total: 3500, balance: 3500, type: gift_voucher, object: balance, operation_type: MANUAL, related_object: {type: voucher,
                id: v_…}}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/replacement:
    post:
      operationId: replaceCard
      tags: [Gift cards]
      summary: Replace a lost gift card
      description: 'Disables the card, transfers its balance to a new card with the same terms, and returns the new card. A retry completes an interrupted replacement and returns the same card. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CardReplacement'}
            example: {reason: 'Card lost'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: '…', type: GIFT_VOUCHER, gift: {amount: 3500, balance: 3500}, active: true, metadata: {}, is_referral_code: false,
                created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/enable:
    post:
      operationId: enableVoucher
      tags: [Vouchers]
      summary: Enable a voucher
      description: Takes effect before the response is sent.
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
            example: {}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: SPRING-10, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, active: true, metadata: {},
                is_referral_code: false, created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/disable:
    post:
      operationId: disableVoucher
      tags: [Vouchers]
      summary: Disable a voucher
      description: Takes effect before the response is sent.
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
            example: {}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: SPRING-10, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, active: false, metadata: {},
                is_referral_code: false, created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/pin-wait:
    delete:
      operationId: endPINWait
      tags: [Gift cards]
      summary: Clear a PIN lockout
      description: 'Ends the lockout and resets the count of failed PIN attempts. Has no effect on a card that is not locked out. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Code'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/balance:
    post:
      operationId: changeBalance
      tags: [Gift cards]
      summary: Adjust a card balance
      description: 'Credits or debits a gift card or loyalty card.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BalanceChange'}
            example: {amount: 1000, source_id: top-up-17}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BalanceResponse'}
              example: {amount: 1000, total: 3500, balance: 3500, type: gift_voucher, object: balance, operation_type: MANUAL, related_object: {type: voucher,
                id: v_…}}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/sessions/{sessionKey}:
    delete:
      operationId: releaseSession
      tags: [Validations]
      summary: Release a voucher reservation
      description: Succeeds even if the session has expired or never reserved the voucher.
      parameters:
        - $ref: '#/components/parameters/Code'
        - {name: sessionKey, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: 'The reservation was released.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/sessions/{sessionKey}:
    delete:
      operationId: endSession
      tags: [Validations]
      summary: Release a session's reservations
      description: Releases all codes, cards and promotion tiers. Succeeds even if the session has expired or has no reservations.
      parameters:
        - {name: sessionKey, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: 'The reservations were released.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/transactions:
    get:
      operationId: listVoucherTransactions
      tags: [Gift cards]
      summary: List card transactions
      description: 'Returns the ledger of a gift card or loyalty card.'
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/publish:
    post:
      operationId: publishVoucher
      tags: [Publications]
      summary: Assign codes (legacy)
      description: 'Alias of `POST /v1/publications`.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: join_once, in: query, schema: {type: boolean}, description: 'If the customer already has a code from the campaign, returns that code.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
            example: {campaign: autumn, customer: {source_id: customer-42}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
              example: {id: pub_…, object: publication, created_at: '2026-12-29T09:00:00.000Z', customer_id: cust_…, source_id: null, channel: API,
                metadata: {}, result: SUCCESS, customer: {id: cust_…, source_id: customer-42, object: customer, summary: null, loyalty: null, referrals: null},
                vouchers_id: [v_…], voucher: {id: v_…, code: '…', campaign: autumn, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10},
                active: true, metadata: {}, is_referral_code: false, created_at: '2026-12-29T09:00:00.000Z', object: voucher}}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/publications:
    get:
      operationId: listVoucherPublications
      tags: [Publications]
      summary: List a voucher's publications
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublicationList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/transactions/export:
    post:
      operationId: exportTransactions
      tags: [Exports]
      summary: Export card transactions
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {parameters: {fields: [id, type, amount]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API,
                exported_object: voucher_transactions, parameters: {fields: [id, type, amount]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/transactions/export:
    post:
      operationId: exportCampaignTransactions
      tags: [Exports]
      summary: Export campaign transactions
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {parameters: {fields: [id, type, amount]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API,
                exported_object: voucher_transactions, parameters: {fields: [id, type, amount]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/exports:
    post:
      operationId: createExport
      tags: [Exports]
      summary: Create an export
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {exported_object: voucher, parameters: {fields: [code, campaign]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API, exported_object: voucher,
                parameters: {fields: [code, campaign]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listExports
      tags: [Exports]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExportList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/exports/{exportId}:
    get:
      operationId: getExport
      tags: [Exports]
      summary: Retrieve or download an export
      description: 'With the token from `result.url`, returns the file and requires no API key. A `Range` request returns partial content with status 206.'
      parameters:
        - $ref: '#/components/parameters/ExportId'
        - $ref: '#/components/parameters/ExportToken'
        - $ref: '#/components/parameters/ForSpreadsheet'
        - $ref: '#/components/parameters/Range'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
        '206':
          description: The requested byte range.
          content:
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteExport
      tags: [Exports]
      summary: Delete an export and its file
      parameters:
        - $ref: '#/components/parameters/ExportId'
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests:
    get:
      operationId: listRequests
      tags: [Approvals]
      summary: List approval requests
      description: 'To request approval for a change that was rejected with `release_required`, resend it with a percent-encoded reason in the `X-Scrip-Ask` header. The response is a `release_requested` error whose `resource_id` is the ID of the approval request. *Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Requests'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: askForFile
      tags: [Approvals]
      summary: Request an export of unassigned codes
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FileRequest'}
            example: {campaign_id: summer-sale, reason: 'For the print shop'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
              example: {id: ask_…, object: request, status: waiting, kind: file, about: {type: campaign, id: camp_…, name: summer-sale},
                changes: [{field: keep_codes}, {field: single_use_only}], reason: 'For the print shop', asked_by: {type: key, id: key_…, name: 'first key'},
                mine: true, may_decide: false, created_at: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}:
    get:
      operationId: getRequest
      tags: [Approvals]
      summary: Retrieve an approval request
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AskedId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: withdrawRequest
      tags: [Approvals]
      summary: Withdraw an approval request
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AskedId'
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}/release:
    post:
      operationId: releaseRequest
      tags: [Approvals]
      summary: Approve a request
      description: 'Approves and executes the request. The approver must be an owner or admin other than the requester, or an API key created by such a user. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AskedId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}/decline:
    post:
      operationId: declineRequest
      tags: [Approvals]
      summary: Decline an approval request
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AskedId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RequestDecline'}
            example: {reason: 'Use the existing file'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
              example: {id: ask_…, object: request, status: declined, kind: file, about: {type: campaign, id: camp_…, name: summer-sale},
                changes: [{field: keep_codes}, {field: single_use_only}], reason: 'For the print shop', asked_by: {type: key, id: key_…, name: 'first key'},
                mine: false, may_decide: false, created_at: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
  /v1/requests/{requestId}/file:
    get:
      operationId: getRequestedFile
      tags: [Approvals]
      summary: Download an approved export
      description: 'Only the requester can download the file. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AskedId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/kept-codes:
    get:
      operationId: getKeptCodes
      tags: [Exports]
      summary: Count available and export-reserved codes
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeptCodes'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/kept-codes/{fileId}:
    delete:
      operationId: freeKeptCodes
      tags: [Exports]
      summary: Release codes reserved by an export
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: fileId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/liability:
    get:
      operationId: getLiability
      tags: [Reports]
      summary: Retrieve gift card liability
      description: 'Returns opening and closing balances and the movements between them, per currency. Results for past times never change. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - {name: from, in: query, schema: {type: string, format: date-time}, description: 'Start of the period. Defaults to before the first card was issued.'}
        - {name: to, in: query, schema: {type: string, format: date-time}, description: 'End of the period, exclusive. Defaults to now.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Liability'}
        default: {$ref: '#/components/responses/Error'}
  /v1/branches:
    post:
      operationId: putBranch
      tags: [Stores and registers]
      summary: Create or update a store
      description: 'Updates the store with the same `source_id`, if there is one. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BranchPut'}
            example: {source_id: riverside, name: Riverside}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branch'}
              example: {id: brn_…, object: branch, source_id: riverside, name: Riverside, active: true, created_at: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listBranches
      tags: [Stores and registers]
      summary: List stores
      description: 'Includes those that are closed. *Scrip extension.*'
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BranchList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/branches/{branchId}:
    get:
      operationId: getBranch
      tags: [Stores and registers]
      summary: Retrieve a store
      description: '*Scrip extension.*'
      parameters:
        - {name: branchId, in: path, required: true, schema: {type: string}, description: 'The ID or source ID.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branch'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateBranch
      tags: [Stores and registers]
      summary: Update or close a store
      description: 'Omitted fields are unchanged. Historical totals are not affected. *Scrip extension.*'
      parameters:
        - {name: branchId, in: path, required: true, schema: {type: string}, description: 'The ID or source ID.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BranchPut'}
            example: {name: 'Riverside Mall'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branch'}
              example: {id: brn_…, object: branch, source_id: riverside, name: 'Riverside Mall', active: true, created_at: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
  /v1/tills:
    post:
      operationId: putTill
      tags: [Stores and registers]
      summary: Create or update a register
      description: 'Updates the register with the same `source_id`, if there is one. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TillPut'}
            example: {source_id: riverside-1, name: Entrance, branch_id: riverside}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Till'}
              example: {id: till_…, object: till, source_id: riverside-1, name: Entrance, branch_id: brn_…, key_ids: [], member_ids: [], active: true,
                created_at: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listTills
      tags: [Stores and registers]
      summary: List registers
      description: 'Includes those that are closed. *Scrip extension.*'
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TillList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/tills/{tillId}:
    get:
      operationId: getTill
      tags: [Stores and registers]
      summary: Retrieve a register
      description: '*Scrip extension.*'
      parameters:
        - {name: tillId, in: path, required: true, schema: {type: string}, description: 'The ID or source ID.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Till'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateTill
      tags: [Stores and registers]
      summary: Update or close a register
      description: 'Omitted fields are unchanged. Historical totals are not affected. *Scrip extension.*'
      parameters:
        - {name: tillId, in: path, required: true, schema: {type: string}, description: 'The ID or source ID.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TillPut'}
            example: {name: 'Main entrance'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Till'}
              example: {id: till_…, object: till, source_id: riverside-1, name: 'Main entrance', branch_id: brn_…, key_ids: [], member_ids: [], active: true,
                created_at: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/branches:
    get:
      operationId: listBranchBudgets
      tags: [Stores and registers]
      summary: List a campaign's limit usage by store
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BranchBudgetList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/day-sums:
    get:
      operationId: getDaySums
      tags: [Stores and registers]
      summary: Retrieve daily totals
      description: 'Returns one day''s redemptions, sales and reversals by store and register. *Scrip extension.*'
      parameters:
        - {name: date, in: query, schema: {type: string, format: date}, description: 'A date in the project''s time zone. Defaults to today.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DaySums'}
        default: {$ref: '#/components/responses/Error'}
  /v1/day-sums.csv:
    get:
      operationId: exportDaySums
      tags: [Stores and registers]
      summary: Download daily totals
      description: 'The first column identifies what each row totals. Amounts are in major units. *Scrip extension.*'
      parameters:
        - {name: date, in: query, schema: {type: string, format: date}, description: 'A date in the project''s time zone. Defaults to today.'}
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/till/promotions:
    post:
      operationId: selectStorePromotions
      tags: [Stores and registers]
      summary: Select promotions for a store sale
      description: 'Returns the tiers of `in_store` promotions to redeem, in this order, before the scanned codes. It selects at most one tier per campaign, and displaces a discount code only if that lowers the total. Each amount is for the tier alone: validate the combination to get the total. *Scrip extension.*'
      requestBody:
        required: true
        content:
          application/json:
            example: {order: {amount: 5000}}
            schema:
              type: object
              properties:
                order: {$ref: '#/components/schemas/Order'}
                customer: {$ref: '#/components/schemas/CustomerRequest'}
                redeemables: {type: array, items: {$ref: '#/components/schemas/Redeemable'}, description: 'The scanned codes, if any.'}
                options: {$ref: '#/components/schemas/Options'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionValidation'}
              example: {valid: true, promotions: [{valid: true, id: promo_…, name: '10% off', banner: '10% off everything', discount: {type: PERCENT,
                percent_off: 10}, discount_amount: 500, applied_discount_amount: 500, hierarchy: 1, campaign_id: camp_…, metadata: {}, object: promotion_tier}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/till/day:
    get:
      operationId: getTillDay
      tags: [Stores and registers]
      summary: Retrieve today's totals for your register
      description: 'A user without a register gets their own activity outside any register. An API key without a register gets no rows. *Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DaySums'}
        default: {$ref: '#/components/responses/Error'}
  /v1/till/sales/{orderId}:
    get:
      operationId: getSaleReceipt
      tags: [Stores and registers]
      summary: Retrieve the receipt of a sale
      description: 'For callers who take returns but cannot read orders. It accepts only the order''s `id`, not its `source_id`. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Receipt'}
        default: {$ref: '#/components/responses/Error'}
  /v1/discount-costs:
    get:
      operationId: getDiscountCosts
      tags: [Reports]
      summary: List discount costs by campaign
      description: 'Covers up to 400 days, in the project''s time zone. `total` covers the whole project, regardless of the page or search. *Scrip extension.*'
      parameters:
        - {name: from, in: query, schema: {type: string, format: date}, description: 'The first day. Defaults to 29 days before the last.'}
        - {name: to, in: query, schema: {type: string, format: date}, description: 'The last day. Defaults to today.'}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100}, description: 'The page size. Without it, the response has all rows.'}
        - $ref: '#/components/parameters/Page'
        - {name: search, in: query, schema: {type: string}, description: 'Matches a campaign''s ID or part of its name.'}
        - {name: order, in: query, schema: {type: string, enum: [-cost_amount, cost_amount, -discount_amount, -discount_returned_amount, campaign]}, description: 'The field to sort by, with `-` for descending order. Defaults to `-cost_amount`.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DiscountCosts'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/results:
    get:
      operationId: getPromotionResults
      tags: [Reports]
      summary: Retrieve a promotion's results
      description: 'Only campaigns of type `PROMOTION` have results. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionResults'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/results:
    get:
      operationId: listPromotionResults
      tags: [Reports]
      summary: List the results of promotions
      description: 'Returns them in the requested order, and omits IDs that identify no promotion. *Scrip extension.*'
      parameters:
        - {name: campaign_ids, in: query, required: true, schema: {type: string}, description: '1 to 100 campaign IDs, separated by commas.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionResultsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/{productId}/promotions:
    get:
      operationId: listProductPromotions
      tags: [Reports]
      summary: List a product's promotions
      description: 'Returns the running and scheduled tiers whose discount covers the product or any of its SKUs, by start date. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductPromotionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/skus/{skuId}/promotions:
    get:
      operationId: listSKUPromotions
      tags: [Reports]
      summary: List a SKU's promotions
      description: 'Returns the running and scheduled tiers whose discount covers the SKU, by start date. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/SkuId'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductPromotionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/liability/cards:
    get:
      operationId: listOwedCards
      tags: [Reports]
      summary: List outstanding gift card balances
      description: 'Returns the cards that had a balance at the given time, newest first, including those since spent or deleted. The balances on all pages add up to `closing` in `GET /v1/liability`. A page can be shorter than `limit` even when more follow. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - {name: to, in: query, schema: {type: string, format: date-time}, description: 'End of the period, exclusive. Defaults to now.'}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OwedCards'}
        default: {$ref: '#/components/responses/Error'}
  /v1/liability/cards.csv:
    get:
      operationId: exportOwedCards
      tags: [Reports]
      summary: Download outstanding gift card balances
      description: 'Streams the cards that had a balance at the given time. The `Owed` column is in major units and adds up to `closing` in `GET /v1/liability` for each currency. Without permission to list full codes, only the last four characters are shown. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - {name: to, in: query, schema: {type: string, format: date-time}, description: 'End of the period, exclusive. Defaults to now.'}
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/timeline:
    get:
      operationId: listVoucherTimeline
      tags: [Vouchers]
      summary: Retrieve a voucher's timeline
      description: '*Scrip extension.*'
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/validate:
    post:
      operationId: validateVoucher
      tags: [Validations]
      summary: Validate a voucher (legacy)
      description: 'An unknown code returns 200 with `valid: false`.'
      parameters:
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/Now'
        - $ref: '#/components/parameters/ValidationConsistency'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OlderRedeemRequest'}
            example: {customer: {source_id: customer-42}, order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          headers:
            X-Data-Age: {$ref: '#/components/headers/DataAge'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherValidation'}
              example: {valid: true, code: SUMMER15-STAFF, discount: {type: PERCENT, percent_off: 15}, order: {amount: 5000, total_discount_amount: 750,
                total_amount: 4250, total_applied_discount_amount: 750, metadata: {}, customer_id: null, referrer_id: null, object: order}, tracking_id: null}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/{code}/redemption:
    get:
      operationId: listVoucherRedemptions
      tags: [Redemptions]
      summary: List a voucher's redemptions and rollbacks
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherRedemptionList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: redeemVoucher
      tags: [Redemptions]
      summary: Redeem a voucher (legacy)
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
            example: {customer: {source_id: customer-42}, order: {source_id: web-1002, amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/RedemptionMinimal'}]}
              example: {id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {}, redemption: null,
                result: SUCCESS, status: SUCCEEDED, order: {id: ord_…, source_id: web-1002, status: CREATED, amount: 5000, total_discount_amount: 750,
                total_amount: 4250, total_applied_discount_amount: 750, metadata: {}, customer_id: cust_…, referrer_id: null, object: order},
                channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…, source_id: customer-42, object: customer}, related_object_type: voucher,
                related_object_id: v_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns:
    get:
      operationId: listCampaigns
      tags: [Campaigns]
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
        - {name: valid_after, in: query, schema: {type: string}, description: 'A date or timestamp. Lists campaigns that expire after it, or never. *Scrip extension.*'}
        - {name: valid_before, in: query, schema: {type: string}, description: 'A date or timestamp. Lists campaigns that start before it, or have no start date. *Scrip extension.*'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createCampaign
      x-voucherify-omits: [metadata, vouchers_count]
      tags: [Campaigns]
      summary: Create a campaign
      description: 'If you request more than one voucher, a job generates the codes and `vouchers_generation_status` is `IN_PROGRESS`.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignCreate'}
            example: {name: autumn, type: AUTO_UPDATE, voucher: {type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, redemption: {quantity: 1}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              example: {id: camp_…, name: autumn, campaign_type: DISCOUNT_COUPONS, type: AUTO_UPDATE, category_id: null, categories: [], auto_join: false,
                join_once: false, use_voucher_metadata_schema: false, active: true, metadata: {}, voucher: {type: DISCOUNT_VOUCHER, discount: {type: PERCENT,
                percent_off: 10}, redemption: {quantity: 1}, code_config: {}}, vouchers_count: 0, protected: false, creation_status: DONE,
                vouchers_generation_status: DONE, created_at: '2026-12-29T09:00:00.000Z', object: campaign}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}:
    get:
      operationId: getCampaign
      tags: [Campaigns]
      summary: Retrieve a campaign
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateCampaign
      tags: [Campaigns]
      summary: Update a campaign
      description: 'Set a field to `null` to clear it.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignUpdate'}
            example: {limits: [{scope: per_campaign, discount_amount: 100000}]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              example: {id: camp_…, name: autumn, campaign_type: DISCOUNT_COUPONS, type: AUTO_UPDATE, category_id: null, categories: [], auto_join: false,
                join_once: false, use_voucher_metadata_schema: false, active: true, metadata: {}, vouchers_count: 0, protected: false, creation_status: DONE,
                vouchers_generation_status: DONE, limits: [{scope: per_campaign, discount_amount: 100000}], created_at: '2026-12-29T09:00:00.000Z',
                object: campaign}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteCampaign
      tags: [Campaigns]
      summary: Delete a campaign and its vouchers
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: draft_only, in: query, schema: {type: boolean}, description: 'Fails with `invalid_campaign_params` if the campaign has been launched. *Scrip extension.*'}
        - $ref: '#/components/parameters/ForceBalances'
      responses:
        '202':
          description: The deletion job was created. The campaign can no longer be redeemed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/enable:
    post:
      operationId: enableCampaign
      tags: [Campaigns]
      summary: Enable a campaign
      description: Takes effect before the response is sent.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
            example: {}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              example: {id: camp_…, name: autumn, campaign_type: DISCOUNT_COUPONS, type: AUTO_UPDATE, category_id: null, categories: [], auto_join: false,
                join_once: false, use_voucher_metadata_schema: false, active: true, metadata: {}, vouchers_count: 0, protected: false, creation_status: DONE,
                vouchers_generation_status: DONE, created_at: '2026-12-29T09:00:00.000Z', object: campaign}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/disable:
    post:
      operationId: disableCampaign
      tags: [Campaigns]
      summary: Disable a campaign
      description: Takes effect before the response is sent.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
            example: {}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              example: {id: camp_…, name: autumn, campaign_type: DISCOUNT_COUPONS, type: AUTO_UPDATE, category_id: null, categories: [], auto_join: false,
                join_once: false, use_voucher_metadata_schema: false, active: false, metadata: {}, vouchers_count: 0, protected: false, creation_status: DONE,
                vouchers_generation_status: DONE, created_at: '2026-12-29T09:00:00.000Z', object: campaign}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/summary:
    get:
      operationId: getCampaignSummary
      tags: [Reports]
      summary: Retrieve a campaign summary
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: defaults, in: query, schema: {type: string, enum: [scrip, voucherify, '2027-01']}, description: 'The response format. Defaults to the project''s `defaults` setting. *Scrip extension.*'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {oneOf: [{$ref: '#/components/schemas/CampaignSummary'}, {$ref: '#/components/schemas/CampaignTotals'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/live:
    get:
      operationId: getCampaignLive
      tags: [Reports]
      summary: Retrieve live campaign statistics
      description: 'Intended for dashboards. Polling twice a second keeps the data at most one second old. Every response covers the last two minutes. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignLive'}
        default: {$ref: '#/components/responses/Error'}
  /v1/overview/campaigns:
    get:
      operationId: getCampaignOverview
      tags: [Reports]
      summary: List campaign progress
      description: 'Lists running campaigns first, starting with those that need attention, then scheduled, paused, draft and expired campaigns. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - {name: state, in: query, schema: {type: string, enum: [running, scheduled, paused, draft, ended, open, archived, active]}, description: '`open` matches every state except `ended`, and `active` matches `running` and `scheduled`. Archived campaigns are listed only with `archived`, or by a `search` without a state.'}
        - {name: campaign_type, in: query, schema: {type: string, enum: [DISCOUNT_COUPONS, GIFT_VOUCHERS, LOYALTY_PROGRAM, PROMOTION, REFERRAL_PROGRAM]}}
        - {name: search, in: query, schema: {type: string}, description: 'Matches the ID, or part of the name, description or category. With permission to list codes, also matches a complete code.'}
        - {name: campaign_id, in: query, schema: {type: string}, description: 'Selects one campaign.'}
        - {name: limit_scope, in: query, schema: {type: string, enum: [per_campaign, per_branch]}, description: 'Selects campaigns that have a limit with this scope.'}
        - {name: dated, in: query, schema: {type: boolean}, description: 'Selects campaigns with a start or expiration date, or those with neither.'}
        - {name: valid_after, in: query, schema: {type: string, format: date-time}, description: 'Excludes campaigns that have expired by this time.'}
        - {name: valid_before, in: query, schema: {type: string, format: date-time}, description: 'Excludes campaigns that start at this time or later.'}
        - {name: order, in: query, schema: {type: string, enum: [-this_week, start_date, -updated_at]}, description: 'The field to sort by, with `-` for descending order. Ties keep the default order.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignOverview'}
        default: {$ref: '#/components/responses/Error'}
  /v1/demo:
    get:
      operationId: getDemo
      tags: [Campaigns]
      summary: Retrieve the demo status
      description: 'Reports whether the project is the sample shop of `scrip serve --demo`. *Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Demo'}
        default: {$ref: '#/components/responses/Error'}
  /v1/demo/flash-sale:
    post:
      operationId: startDemoSale
      tags: [Campaigns]
      summary: Run the sample flash sale
      description: 'Raises the limit of the sample campaign to leave 200 uses, then attempts 400 redemptions over 16 seconds in the background. Has no effect during a sale. Requires a signed-in owner, the sample shop, and no sink, webhook or mail server. *Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Demo'}
        default: {$ref: '#/components/responses/Error'}
  /v1/overview/week:
    get:
      operationId: getWeekOverview
      tags: [Reports]
      summary: Compare this week with last week
      description: 'Both periods start on Monday and end on the same weekday and minute, in the project''s time zone. *Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WeekOverview'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/report:
    get:
      operationId: getCampaignReport
      tags: [Reports]
      summary: Retrieve a campaign report
      description: 'Days are in the project''s time zone. Totals match an export of the same days. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: from, in: query, schema: {anyOf: [{type: string, format: date}, {type: string, description: An RFC 3339 timestamp.}]}, description: 'The first day, such as `2027-01-31`. For minutes and hours it can be an RFC 3339 timestamp, which is rounded down. By default, the report has 30 rows.'}
        - {name: to, in: query, schema: {anyOf: [{type: string, format: date}, {type: string, description: An RFC 3339 timestamp.}]}, description: 'The last day, inclusive. For minutes and hours it can be an exclusive timestamp, which is rounded up. Defaults to now.'}
        - {name: interval, in: query, schema: {type: string, enum: [minute, hour, day, month], default: day}, description: 'The period of each row. A report has at most 400 rows. The first and last month can be partial.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignReport'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/preflight:
    post:
      operationId: preflightCampaign
      tags: [Campaigns]
      summary: Preview a campaign or an update
      description: 'Returns the maximum cost, how guessable the codes are, and the other offers that will apply to the same carts at launch. Has no side effects. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PreflightRequest'}
            example: {vouchers_count: 1000, orders: [{amount: 2000}]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Preflight'}
              example: {object: campaign_preflight, campaign_id: camp_…, cost: {currency: USD, most_amount: 100000, bound: budget, spent_amount: 0},
                codes: {count: 0, held_count: 0}, time_zone: UTC, carts: [{amount: 2000, items_count: 0, discount_amount: 200, meets: [{campaign_id: camp_…,
                name: flash-sale, discount_amount: 500}, {campaign_id: camp_…, name: summer-sale, discount_amount: 300}]}], as_of: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/backtests:
    post:
      operationId: createBacktest
      tags: [Campaigns]
      summary: Backtest a campaign
      description: 'Queues a job that replays the orders of the project against a discount campaign or promotion. Nothing is redeemed. Requires the `offers` and `redemptions` scopes. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BacktestRequest'}
            example: {uptake_percent: 30}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backtest'}
              example: {id: bt_…, object: backtest, campaign_id: camp_…, created_at: '2026-12-29T09:00:00.000Z', source: project,
                parameters: {uptake_percent: 30}, status: ENQUEUED, progress: 0, outdated: false}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listBacktests
      tags: [Campaigns]
      summary: List backtests
      description: 'Returns the backtests of a campaign, without reports. Requires the `offers` and `redemptions` scopes. *Scrip extension.*'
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
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BacktestList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/backtests/upload:
    post:
      operationId: uploadBacktest
      tags: [Campaigns]
      summary: Backtest a campaign on a file
      description: 'Queues a backtest on a CSV or .xlsx order history, which is not imported. An unreadable file fails the job. Requires the `offers` and `redemptions` scopes. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: from, in: query, schema: {type: string}, description: 'Start of the period: a timestamp, or a date in the time zone of the project. Earlier orders count as customer history.'}
        - {name: to, in: query, schema: {type: string}, description: 'End of the period, exclusive.'}
        - {name: uptake_percent, in: query, schema: {type: number, exclusiveMinimum: 0, maximum: 100}, description: 'The share of orders that enter a code. Defaults to 100.'}
        - {name: seed, in: query, schema: {type: integer, minimum: 0}, description: 'Selects the orders that enter a code. Defaults to 1.'}
        - {name: with, in: query, schema: {type: array, maxItems: 10, items: {type: string}}, description: 'Names or IDs of competing campaigns.'}
        - {name: automatic_promotions, in: query, schema: {type: boolean}, description: 'Prices orders as a checkout with this option does, so that the running automatic promotions compete too.'}
        - {name: vouchers_count, in: query, schema: {type: integer, minimum: 0}, description: 'The planned number of codes, or 0 for no limit. Defaults to that of the campaign.'}
        - {name: dates, in: query, schema: {type: string, enum: [dmy, mdy]}, description: 'The order of day and month, if an uploaded file is ambiguous.'}
        - {name: map, in: query, explode: true, schema: {type: array, items: {type: string}}, description: 'The column mapping of an uploaded file, as in an order import: `InvoiceNo=source_id`. It is not saved for later files.'}
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backtest'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/backtests/preview:
    post:
      operationId: previewBacktestFile
      tags: [Campaigns]
      summary: Preview the mapping of a backtest file
      description: 'Returns `rows_count`, the `mapping` table, and in `refused` the reason why a backtest would reject the file. Nothing is stored. Requires the `offers` and `redemptions` scopes. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dates, in: query, schema: {type: string, enum: [dmy, mdy]}, description: 'The order of day and month, if the file is ambiguous.'}
        - {name: map, in: query, explode: true, schema: {type: array, items: {type: string}}, description: 'Mapping entries, such as `Postage=shipping_amount`.'}
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        default: {$ref: '#/components/responses/Error'}
  /v1/backtests/{backtestId}:
    get:
      operationId: getBacktest
      tags: [Campaigns]
      summary: Retrieve a backtest
      description: 'Returns its progress, report or error. Requires the `offers` and `redemptions` scopes. *Scrip extension.*'
      parameters:
        - {name: backtestId, in: path, required: true, schema: {type: string}, description: 'The ID of the backtest.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backtest'}
        default: {$ref: '#/components/responses/Error'}
  /v1/backtests/{backtestId}/cancel:
    post:
      operationId: cancelBacktest
      tags: [Campaigns]
      summary: Cancel a backtest
      description: 'A finished backtest is returned unchanged. Requires the `offers` and `redemptions` scopes. *Scrip extension.*'
      parameters:
        - {name: backtestId, in: path, required: true, schema: {type: string}, description: 'The ID of the backtest.'}
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backtest'}
        default: {$ref: '#/components/responses/Error'}
  /v1/backtests/{backtestId}/orders.csv:
    get:
      operationId: exportBacktest
      tags: [Campaigns]
      summary: Download the results of a backtest
      description: 'Streams a row per order. `competitors` names the other campaigns that discount it with or without the tested one, separated by `|`. `result` is `applied`, `not_entered` or the key of a decline. It is `withheld`, without costs, if a rule tests personal data and the caller cannot read customers. Requires the `offers` and `redemptions` scopes. *Scrip extension.*'
      parameters:
        - {name: backtestId, in: path, required: true, schema: {type: string}, description: 'The ID of the backtest.'}
        - {name: amounts, in: query, schema: {type: string, enum: [minor, major], default: minor}, description: 'The unit of amounts: `1250` or `12.50`.'}
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/codes.csv:
    get:
      operationId: exportCodes
      tags: [Exports]
      summary: Download all codes
      description: 'Streams the project''s codes in the import format, including the terms of each code and its campaign. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/codes.csv:
    get:
      operationId: exportCampaignCodes
      tags: [Exports]
      summary: Download a campaign's codes
      description: 'Streams the codes in the import format, including the terms of each code. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/vouchers:
    post:
      operationId: generateVouchers
      tags: [Campaigns]
      summary: Generate vouchers
      description: Returns 200 with the voucher if you request one, or 202 with a job if you request several.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/VouchersCount'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GenerateRequest'}
            example: {code_config: {pattern: 'AUTUMN-####-####'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: AUTUMN-…, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, active: true, metadata: {},
                is_referral_code: false, created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        '202':
          description: The job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/vouchers/{code}:
    post:
      operationId: addVoucher
      tags: [Campaigns]
      summary: Add a voucher to a campaign
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GenerateRequest'}
            example: {redemption: {quantity: 100}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: AUTUMN-10, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10}, active: true, metadata: {},
                is_referral_code: false, redemption: {object: list, quantity: 100, redeemed_quantity: 0, url: '/v1/vouchers/v_…'},
                created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/import:
    post:
      operationId: importCampaignVouchers
      tags: [Code imports]
      summary: Import codes into a campaign from JSON
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportKeepFreeShipping'
        - $ref: '#/components/parameters/ImportKeepSaleExclusion'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/VoucherCreate'}}
            example: [{code: AUTUMN-A1}, {code: AUTUMN-B2}]
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was created.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/importCSV:
    post:
      operationId: importCampaignVouchersCSV
      tags: [Code imports]
      summary: Import codes into a campaign from a CSV file
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
        - $ref: '#/components/parameters/ImportFrom'
        - $ref: '#/components/parameters/ImportAmounts'
        - $ref: '#/components/parameters/ImportDates'
        - $ref: '#/components/parameters/ImportDrop'
        - $ref: '#/components/parameters/ImportSkip'
        - $ref: '#/components/parameters/ImportKeepFreeShipping'
        - $ref: '#/components/parameters/ImportKeepSaleExclusion'
        - $ref: '#/components/parameters/ImportFix'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was created.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validations:
    post:
      operationId: validate
      tags: [Validations]
      summary: Validate codes
      description: Checks whether a redemption would succeed, without redeeming. Returns 200 even if a code is declined.
      parameters:
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/Now'
        - $ref: '#/components/parameters/ValidationConsistency'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
            example: {redeemables: [{object: voucher, id: SUMMER15-STAFF}], customer: {source_id: customer-42}, order: {source_id: web-1001,
              items: [{source_id: helmet, quantity: 1, price: 7900}, {source_id: bell, quantity: 2, price: 1400}]}, session: {type: LOCK, key: cart-77, ttl: 15,
              ttl_unit: MINUTES}}
      responses:
        '200':
          description: Success.
          headers:
            X-Data-Age: {$ref: '#/components/headers/DataAge'}
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/ValidationResponse'}, {$ref: '#/components/schemas/ValidationResponseMinimal'}]}
              example: {valid: true, redeemables: [{status: APPLICABLE, id: SUMMER15-STAFF, object: voucher, result: {discount: {type: PERCENT,
                percent_off: 15}}}], order: {source_id: web-1001, amount: 10700, total_discount_amount: 1605, total_amount: 9095,
                total_applied_discount_amount: 1605, metadata: {}, customer_id: null, referrer_id: null, object: order}, session: {key: cart-77, type: LOCK,
                ttl: 15, ttl_unit: MINUTES}, stacking_rules: {redeemables_limit: 30, applicable_redeemables_limit: 30,
                applicable_redeemables_per_category_limit: 30, applicable_exclusive_redeemables_limit: 1,
                applicable_exclusive_redeemables_per_category_limit: 1, exclusive_categories: [], joint_categories: [], redeemables_application_mode: ALL,
                redeemables_sorting_rule: REQUESTED_ORDER, applicable_redeemables_category_limits: {}, redeemables_no_effect_rule: SKIP,
                no_effect_skip_categories: [], no_effect_redeem_anyway_categories: [], redeemables_products_application_mode: STACK,
                redeemables_rollback_order_mode: WITH_ORDER}}
        default: {$ref: '#/components/responses/Error'}
  /v1/explain:
    post:
      operationId: explain
      tags: [Validations]
      summary: Explain a validation
      description: 'Runs the checks of a redemption and lists them in order of precedence, with actual and required values. Set `now` to simulate another time. Has no side effects. *Scrip extension.*'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
            example: {redeemables: [{object: voucher, id: UNKNOWN}], order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExplainResponse'}
              example: {object: explanation, valid: false, code: UNKNOWN, key: not_found, now: '2026-12-29T09:00:00.000Z', checks: [{name: not_found,
                key: not_found, passed: false}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/prospects/{offerId}:
    get:
      operationId: getProspect
      tags: [Validations]
      summary: Check a code without an order
      description: '`checks` lists only the checks that currently fail for every order and store. `terms` lists the purchase requirements. Also requires the `try` scope, and the `customers` scope if you specify a customer. *Scrip extension.*'
      parameters:
        - {name: offerId, in: path, required: true, schema: {type: string}, description: 'A voucher ID, or a campaign to check a code that it would issue.'}
        - {name: customer, in: query, schema: {type: string}, description: 'The customer''s ID or source ID. If omitted, customer conditions are skipped.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExplainedRedeemable'}
        default: {$ref: '#/components/responses/Error'}
  /v1/find:
    post:
      operationId: find
      tags: [Search]
      summary: Search across resources
      description: 'Searches codes, customers, orders, redemptions, campaigns, products and declined requests. Returns up to 8 of each type, best match first. Users see only what their role can read, except that a cashier finds an order by its exact `id`. *Scrip extension.*'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FindRequest'}
            example: {text: SPRING-10}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FoundList'}
              example: {object: list, data_ref: data, total: 1, has_more: false, data: [{object: voucher, id: v_…, by: code, code: SPRING-10}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions:
    get:
      operationId: listRedemptions
      tags: [Redemptions]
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
        - {name: with_rollbacks, in: query, schema: {type: boolean}, description: 'Includes rollbacks, each at its own date. Cannot be combined with `status`. *Scrip extension.*'}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedemptionList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: redeem
      tags: [Redemptions]
      summary: Redeem codes
      description: 'A successful redemption is durable before the response is sent. A declined one returns a 4xx status with an error key. After 504 `outcome_unknown`, retry with the same `Idempotency-Key`.'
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
            example: {redeemables: [{object: voucher, id: SUMMER15-STAFF}], customer: {source_id: customer-42}, order: {source_id: web-1001,
              items: [{source_id: helmet, quantity: 1, price: 7900}, {source_id: bell, quantity: 2, price: 1400}]}, session: {type: LOCK, key: cart-77}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/RedeemResponse'}, {$ref: '#/components/schemas/RedeemResponseMinimal'}]}
              example: {redemptions: [{id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {},
                redemption: null, result: SUCCESS, status: SUCCEEDED, order: {id: ord_…, source_id: web-1001, status: CREATED, amount: 10700,
                total_discount_amount: 1605, total_amount: 9095, total_applied_discount_amount: 1605, metadata: {}, customer_id: cust_…, referrer_id: null,
                object: order}, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…, source_id: customer-42, object: customer},
                related_object_type: voucher, related_object_id: v_…}], order: {id: ord_…, source_id: web-1001, status: CREATED, amount: 10700,
                total_discount_amount: 1605, total_amount: 9095, total_applied_discount_amount: 1605, metadata: {}, customer_id: cust_…, referrer_id: null,
                object: order}}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/batch:
    post:
      operationId: redeemBatch
      tags: [Redemptions]
      summary: Redeem a batch
      description: 'Processes independent redemptions and returns one result per item, in order, each with its own status. The batch returns 200 even if every item is declined. Items with the same idempotency key are processed once. The body is limited to 8 MiB. A large batch may be queued behind others, or rejected with 429 before any item is processed. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/NotDry'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BatchRequest'}
            example: {redemptions: [{idempotency_key: web-1003, redeemables: [{object: voucher, id: SUMMER15-STAFF}], customer: {source_id: customer-41},
              order: {source_id: web-1003, amount: 5000}}]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/BatchResponse'}, {$ref: '#/components/schemas/BatchResponseMinimal'}]}
              example: {results: [{status: 200, redemption: {id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…,
                tracking_id: null, metadata: {}, redemption: null, result: SUCCESS, status: SUCCEEDED, order: {id: ord_…, source_id: web-1003, status: CREATED,
                amount: 5000, total_discount_amount: 750, total_amount: 4250, total_applied_discount_amount: 750, metadata: {}, customer_id: cust_…,
                referrer_id: null, object: order}, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…, source_id: customer-41,
                object: customer}, related_object_type: voucher, related_object_id: v_…, idempotency_key: web-1003}}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}:
    get:
      operationId: getRedemption
      tags: [Redemptions]
      summary: Retrieve a redemption, rollback or return
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RedemptionId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {oneOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/Rollback'}, {$ref: '#/components/schemas/Return'}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}/rollback:
    post:
      operationId: rollback
      tags: [Refunds]
      summary: Roll back a redemption
      description: 'Reverses a redemption in full or in part.'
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
            example: {reason: 'Payment failed'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rollback'}
              example: {id: rr_…, object: redemption_rollback, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {},
                redemption: r_…, reason: 'Payment failed', result: SUCCESS, status: SUCCEEDED, order: {source_id: web-1002, status: CREATED, amount: 5000,
                total_discount_amount: 750, total_amount: 4250, total_applied_discount_amount: 750, metadata: {}, customer_id: cust_…, referrer_id: null,
                object: order}, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…, source_id: customer-42, object: customer},
                related_object_type: voucher, related_object_id: v_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}/rollbacks:
    post:
      operationId: rollbackStack
      tags: [Refunds]
      summary: Roll back a stacked redemption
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
            example: {reason: 'Order canceled'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RollbacksResponse'}
              example: {rollbacks: [{id: rr_…, object: redemption_rollback, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null,
                metadata: {}, redemption: r_…, reason: 'Order canceled', result: SUCCESS, status: SUCCEEDED, order: {source_id: web-1001, status: CREATED,
                amount: 10700, total_discount_amount: 1605, total_amount: 9095, total_applied_discount_amount: 1605, metadata: {}, customer_id: cust_…,
                referrer_id: null, object: order}, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…, source_id: customer-42,
                object: customer}, related_object_type: voucher, related_object_id: v_…}], order: {source_id: web-1001, status: CREATED, amount: 10700,
                total_discount_amount: 1605, total_amount: 9095, total_applied_discount_amount: 1605, metadata: {}, customer_id: cust_…, referrer_id: null,
                object: order}}
        default: {$ref: '#/components/responses/Error'}
  /v1/redemptions/{redemptionId}/returns:
    post:
      operationId: returnGoods
      tags: [Refunds]
      summary: Return items
      description: 'Calculates the refund for returned items, and restores the corresponding gift card balances and budgets. The codes remain used. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/RedemptionId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReturnRequest'}
            example: {items: [{source_id: bell, quantity: 1}], reason: Damaged}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Return'}
              example: {id: rr_…, object: return, date: '2026-12-29T09:00:00.000Z', redemption: r_…, policy: KEEP, amount: 1190, items: [{line: 1,
                source_id: bell, quantity: 1, left_quantity: 1, amount: 1190}], rest_amount: 0, redemptions: [{redemption: r_…, rollback: rr_…,
                code: SUMMER15-STAFF}], refundable_amount: 7905, customer_id: cust_…, reason: Damaged, tracking_id: null, metadata: {}}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers:
    get:
      operationId: listCustomers
      tags: [Customers]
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
        - {name: segment_id, in: query, schema: {type: string}, description: 'A segment ID or name. With this filter, pages can be shorter than `limit` and `total` is an estimate.'}
        - $ref: '#/components/parameters/StartingAfter'
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomerList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createCustomer
      x-voucherify-omits: [assets, metadata]
      tags: [Customers]
      summary: Create or update a customer
      description: 'Updates the customer with the same ID, source ID, email address or phone number, if there is one.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerRequest'}
            example: {source_id: customer-43, email: 'customer-43@example.com'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
              example: {id: cust_…, source_id: customer-43, email: 'customer-43@example.com', address: {}, metadata: {}, loyalty: {points: 0,
                referred_customers: 0, campaigns: {}}, referrals: {total: 0, campaigns: []}, assets: {cockpit_url: ''}, created_at: '2026-12-29T09:00:00.000Z',
                object: customer}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}:
    get:
      operationId: getCustomer
      tags: [Customers]
      summary: Retrieve a customer
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/CustomerId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateCustomer
      tags: [Customers]
      summary: Update a customer
      description: 'Set a field to `null` to clear it.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerUpdate'}
            example: {metadata: {level: gold}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
              example: {id: cust_…, source_id: customer-43, email: 'customer-43@example.com', address: {}, metadata: {level: gold}, loyalty: {points: 0,
                referred_customers: 0, campaigns: {}}, referrals: {total: 0, campaigns: []}, assets: {cockpit_url: ''}, created_at: '2026-12-29T09:00:00.000Z',
                object: customer}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteCustomer
      tags: [Customers]
      summary: Delete a customer
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      responses:
        '204': {description: 'The customer was deleted and their profile is no longer readable.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/consents:
    get:
      operationId: listConsents
      tags: [Customers]
      summary: List consents
      description: Consents are the boolean properties of the customer metadata schema.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Consents'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/consents:
    put:
      operationId: updateConsents
      tags: [Customers]
      summary: Update a customer's consents
      description: 'Consents are stored in the customer''s metadata.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: {type: boolean}}
            example: {letters: true}
      responses:
        '204': {description: 'The consents were saved.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/permanent-deletion:
    post:
      operationId: deleteCustomerPermanently
      x-voucherify-omits: [customer_events, order_events]
      tags: [Customers]
      summary: Delete a customer permanently
      description: 'Same as `DELETE /v1/customers/{customerId}`, but returns a confirmation.'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: The customer was deleted and their profile is no longer readable.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PermanentDeletion'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/export:
    get:
      operationId: exportCustomer
      tags: [Customers]
      summary: Export a customer's data
      description: 'Returns the customer''s profile, codes, redemptions, orders and events, and records that in the audit log. Requires access to exports and to customers. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalExport'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/redeemables:
    get:
      operationId: listCustomerRedeemables
      tags: [Customers]
      summary: List a customer's codes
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedeemableList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/activity:
    get:
      operationId: listCustomerActivity
      tags: [Customers]
      summary: List customer activity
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
        - {name: type, in: query, schema: {type: string}, description: 'An event type, such as `voucher.published`.'}
        - {name: campaign_type, in: query, schema: {type: string}, description: 'Only return activity for campaigns of this type, such as `LOYALTY_PROGRAM`.'}
        - {name: category, in: query, schema: {type: string}, description: '`ACTION` matches the customer''s own actions, and `EFFECT` everything else.'}
        - {name: campaign_id, in: query, schema: {type: string}}
        - {name: start_date, in: query, schema: {type: string, format: date-time}}
        - {name: end_date, in: query, schema: {type: string, format: date-time}, description: 'The upper bound, exclusive.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/activities:
    get:
      operationId: listCustomerActivities
      tags: [Customers]
      summary: List activity (legacy)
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
        - {name: type, in: query, schema: {type: string}, description: 'An event type, such as `voucher.published`.'}
        - {name: campaign_type, in: query, schema: {type: string}, description: 'Only return activity for campaigns of this type, such as `LOYALTY_PROGRAM`.'}
        - {name: category, in: query, schema: {type: string}, description: '`ACTION` matches the customer''s own actions, and `EFFECT` everything else.'}
        - {name: campaign_id, in: query, schema: {type: string}}
        - {name: start_date, in: query, schema: {type: string, format: date-time}}
        - {name: end_date, in: query, schema: {type: string, format: date-time}, description: 'The upper bound, exclusive.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/merge:
    post:
      operationId: mergeCustomers
      tags: [Customers]
      summary: Merge customers
      description: 'Merges another customer into the one in the path. The other customer''s IDs and identifiers then resolve to this one, and limits count both together. This cannot be undone. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerMerge'}
            example: {from: guest-7}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
              example: {id: cust_…, source_id: customer-43, email: 'customer-43@example.com', address: {}, metadata: {}, loyalty: {points: 0,
                referred_customers: 0, campaigns: {}}, referrals: {total: 0, campaigns: []}, assets: {cockpit_url: ''}, created_at: '2026-12-29T09:00:00.000Z',
                object: customer}
        default: {$ref: '#/components/responses/Error'}
  /v1/publications:
    get:
      operationId: listPublications
      tags: [Publications]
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
        - {name: source_id, in: query, schema: {type: string}, description: 'Your identifier for the publication.'}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
        - {name: voucher_type, in: query, schema: {type: string, enum: [discount, gift, loyalty, lucky_draw]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublicationList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createPublication
      x-voucherify-omits: [metadata]
      tags: [Publications]
      summary: Assign codes to a customer
      description: 'Assigns a specific code, or one or more codes from a campaign. A campaign code is assigned to only one customer. Repeating a `source_id` returns the original publication.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: join_once, in: query, schema: {type: boolean}, description: 'If the customer already has a code from the campaign, returns that code.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
            example: {campaign: autumn, customer: {source_id: customer-42}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
              example: {id: pub_…, object: publication, created_at: '2026-12-29T09:00:00.000Z', customer_id: cust_…, source_id: null, channel: API,
                metadata: {}, result: SUCCESS, customer: {id: cust_…, source_id: customer-42, object: customer, summary: null, loyalty: null, referrals: null},
                vouchers_id: [v_…], voucher: {id: v_…, code: '…', campaign: autumn, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10},
                active: true, metadata: {}, is_referral_code: false, created_at: '2026-12-29T09:00:00.000Z', object: voucher}}
        default: {$ref: '#/components/responses/Error'}
  /v1/publications/create:
    get:
      operationId: createPublicationByGet
      tags: [Publications]
      summary: Assign codes using GET
      description: This request has side effects, so keep its URL away from crawlers and link previews. Metadata values are strings.
      parameters:
        - {name: customer, in: query, style: deepObject, explode: true, schema: {$ref: '#/components/schemas/CustomerRequest'}}
        - {name: campaign, in: query, style: deepObject, explode: true, schema: {type: object, properties: {name: {type: string}, count: {type: integer}}}}
        - {name: voucher, in: query, schema: {type: string}, description: 'A voucher code.'}
        - {name: channel, in: query, schema: {type: string}}
        - {name: metadata, in: query, style: deepObject, explode: true, schema: {type: object}}
        - {name: source_id, in: query, schema: {type: string}, description: 'Your identifier for the publication.'}
        - {name: join_once, in: query, schema: {type: boolean}, description: 'If the customer already has a code from the campaign, returns that code.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/earlier-orders:
    put:
      operationId: setEarlierOrders
      tags: [Orders]
      summary: Set a customer's pre-migration order totals
      description: 'The totals count toward `summary.orders` and order history rules, but do not appear in order lists. Each request replaces the previous totals. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EarlierOrders'}
            example: {count: 3, amount: 24000}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
              example: {id: cust_…, source_id: customer-43, email: 'customer-43@example.com', address: {}, metadata: {}, loyalty: {points: 0,
                referred_customers: 0, campaigns: {}}, referrals: {total: 0, campaigns: []}, assets: {cockpit_url: ''}, created_at: '2026-12-29T09:00:00.000Z',
                object: customer}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties:
    get:
      operationId: listLoyaltyPrograms
      tags: [Loyalty programs]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createLoyaltyProgram
      tags: [Loyalty programs]
      summary: Create a loyalty program
      description: 'Creates a campaign of type `LOYALTY_PROGRAM`, which is also available under `/v1/campaigns`.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignCreate'}
            example: {name: club, type: AUTO_UPDATE, join_once: true, voucher: {type: LOYALTY_CARD, loyalty_card: {points: 0}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              example: {id: camp_…, name: club, campaign_type: LOYALTY_PROGRAM, type: AUTO_UPDATE, category_id: null, categories: [], auto_join: false,
                join_once: true, use_voucher_metadata_schema: false, active: true, metadata: {}, voucher: {type: LOYALTY_CARD, loyalty_card: {points: 0},
                code_config: {}}, vouchers_count: 0, protected: false, creation_status: DONE, vouchers_generation_status: DONE,
                created_at: '2026-12-29T09:00:00.000Z', object: campaign}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}:
    get:
      operationId: getLoyaltyProgram
      tags: [Loyalty programs]
      summary: Retrieve a loyalty program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateLoyaltyProgram
      tags: [Loyalty programs]
      summary: Update a loyalty program
      description: 'Set a field to `null` to clear it.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignUpdate'}
            example: {description: 'Points on every order'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              example: {id: camp_…, name: club, description: 'Points on every order', campaign_type: LOYALTY_PROGRAM, type: AUTO_UPDATE, category_id: null,
                categories: [], auto_join: false, join_once: true, use_voucher_metadata_schema: false, active: true, metadata: {}, vouchers_count: 0,
                protected: false, creation_status: DONE, vouchers_generation_status: DONE, created_at: '2026-12-29T09:00:00.000Z', object: campaign}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteLoyaltyProgram
      tags: [Loyalty programs]
      summary: Delete a loyalty program and its cards
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/Force'
      responses:
        '202':
          description: 'The deletion job was created. The program''s cards can no longer be redeemed.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/{campaignId}/transactions:
    get:
      operationId: listCampaignTransactions
      tags: [Campaigns]
      summary: List campaign transactions
      description: 'Combines the ledgers of the campaign''s cards. Opening balances of cards imported in bulk appear only in each card''s own ledger. Discount codes have no transactions.'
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/transactions:
    get:
      operationId: listProgramTransactions
      tags: [Loyalty programs]
      summary: List program transactions
      description: 'Combines the ledgers of the program''s cards. Opening balances of cards imported in bulk appear only in each card''s own ledger.'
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/transactions/export:
    post:
      operationId: exportProgramTransactions
      tags: [Loyalty programs]
      summary: Export program transactions
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {parameters: {fields: [id, type, amount]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API,
                exported_object: voucher_transactions, parameters: {fields: [id, type, amount]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members:
    get:
      operationId: listMembers
      tags: [Loyalty members]
      summary: List members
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: addMember
      tags: [Loyalty members]
      summary: Add a member
      description: 'Assigns the card in `voucher`, or any unassigned card, to the customer. Repeating a `source_id` returns the same card.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
            example: {customer: {source_id: customer-43}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
              example: {id: v_…, code: '…', type: LOYALTY_CARD, loyalty_card: {points: 0, balance: 0}, active: true, metadata: {}, is_referral_code: false,
                created_at: '2026-12-29T09:00:00.000Z', object: voucher}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/qualifications:
    post:
      operationId: estimatePoints
      tags: [Loyalty programs]
      summary: Estimate points for an order
      description: Assumes that the order is paid now and that the customer has a card. Has no side effects.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PointsEstimateRequest'}
            example: {customer: {source_id: customer-43}, order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsEstimate'}
              example: {campaign: {id: camp_…, name: club, object: campaign}, points_estimation: 20, member: true}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers:
    get:
      operationId: listLoyaltyTiers
      tags: [Loyalty programs]
      summary: List loyalty tiers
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoyaltyTierList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createLoyaltyTiers
      tags: [Loyalty programs]
      summary: Create loyalty tiers
      description: Tiers apply to members immediately. Their point ranges cannot overlap.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/LoyaltyTierCreate'}}
            example: [{name: Gold, points: {from: 1000}}]
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/LoyaltyTier'}}
              example: [{id: ltr_…, name: Gold, campaign_id: camp_…, points: {from: 1000}, config: {points: {from: 1000}}, earning_rules: {}, rewards: {},
                metadata: {}, created_at: '2026-12-29T09:00:00.000Z', object: loyalty_tier}]
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers/{loyaltyTierId}:
    get:
      operationId: getLoyaltyTier
      tags: [Loyalty programs]
      summary: Retrieve a loyalty tier
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: loyaltyTierId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoyaltyTier'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteLoyaltyTier
      tags: [Loyalty programs]
      summary: Delete a loyalty tier
      description: 'Members keep the points they have earned. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - {name: loyaltyTierId, in: path, required: true, schema: {type: string}}
      responses:
        '204':
          description: Success.
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers/{loyaltyTierId}/earning-rules:
    get:
      operationId: listTierEarningRules
      tags: [Earning rules]
      summary: List a tier's earning rules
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRuleList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/tiers/{loyaltyTierId}/rewards:
    get:
      operationId: listTierRewards
      tags: [Rewards]
      summary: List a tier's rewards and prices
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberRewardList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/tiers:
    get:
      operationId: listMemberTiers
      tags: [Loyalty members]
      summary: Retrieve a member's tier
      parameters:
        - $ref: '#/components/parameters/MemberId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoyaltyTierList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules:
    get:
      operationId: listEarningRules
      tags: [Earning rules]
      summary: List earning rules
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRuleList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createEarningRules
      tags: [Earning rules]
      summary: Create earning rules
      description: The rules apply to orders paid after their creation.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/EarningRuleCreate'}}
            example: [{event: order.paid, loyalty: {type: FIXED, points: 20}}]
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/EarningRule'}}
              example: [{id: ern_…, validation_rule_id: null, loyalty: {type: FIXED, points: 20}, event: order.paid, source: {object_id: camp_…,
                object_type: campaign}, active: true, metadata: {}, automation_id: ern_…, created_at: '2026-12-29T09:00:00.000Z', object: earning_rule}]
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules/{earningRuleId}:
    get:
      operationId: getEarningRule
      tags: [Earning rules]
      summary: Retrieve an earning rule
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateEarningRule
      tags: [Earning rules]
      summary: Update an earning rule
      description: 'Set a field to `null` to clear it. Points already earned are unchanged.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EarningRuleUpdate'}
            example: {pending_points: {period_type: DAY, period_value: 14}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
              example: {id: ern_…, validation_rule_id: null, loyalty: {points: 20}, event: order.paid, source: {object_id: camp_…, object_type: campaign},
                active: true, pending_points: {period_type: DAY, period_value: 14}, metadata: {}, automation_id: ern_…, created_at: '2026-12-29T09:00:00.000Z',
                object: earning_rule}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteEarningRule
      tags: [Earning rules]
      summary: Delete an earning rule
      description: Points already earned are retained, and are still reversed if their order is.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules/{earningRuleId}/enable:
    post:
      operationId: enableEarningRule
      tags: [Earning rules]
      summary: Enable an earning rule
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/earning-rules/{earningRuleId}/disable:
    post:
      operationId: disableEarningRule
      tags: [Earning rules]
      summary: Disable an earning rule
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/EarningRuleId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EarningRule'}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards:
    get:
      operationId: listRewards
      tags: [Rewards]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createReward
      tags: [Rewards]
      summary: Create a reward
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardPut'}
            example: {name: 'Free bell', parameters: {product: {id: bell}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
              example: {id: rew_…, name: 'Free bell', stock: null, redeemed: null, attributes: {}, metadata: {}, type: MATERIAL,
                parameters: {product: {id: prod_…}}, created_at: '2026-12-29T09:00:00.000Z', object: reward}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards/{rewardId}:
    get:
      operationId: getReward
      tags: [Rewards]
      summary: Retrieve a reward
      parameters:
        - $ref: '#/components/parameters/RewardId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateReward
      tags: [Rewards]
      summary: Update a reward
      description: 'Omitted fields are unchanged.'
      parameters:
        - $ref: '#/components/parameters/RewardId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardPut'}
            example: {name: 'Free brass bell'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
              example: {id: rew_…, name: 'Free brass bell', stock: null, redeemed: null, attributes: {}, metadata: {}, type: MATERIAL,
                parameters: {product: {id: prod_…}}, created_at: '2026-12-29T09:00:00.000Z', object: reward}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteReward
      tags: [Rewards]
      summary: Delete a reward
      description: Members keep the rewards they have received.
      parameters:
        - $ref: '#/components/parameters/RewardId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards/{rewardId}/assignments:
    get:
      operationId: listRewardAssignments
      tags: [Rewards]
      summary: List reward assignments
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: assignReward
      tags: [Rewards]
      summary: Assign a reward to a program
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardAssign'}
            example: {campaign: spokes-club, parameters: {loyalty: {points: 150}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
              example: {id: rewa_…, reward_id: rew_…, related_object_id: camp_…, related_object_type: campaign, parameters: {loyalty: {points: 150}},
                created_at: '2026-12-29T09:00:00.000Z', object: reward_assignment}
        default: {$ref: '#/components/responses/Error'}
  /v1/rewards/{rewardId}/assignments/{assignmentId}:
    get:
      operationId: getRewardAssignment
      tags: [Rewards]
      summary: Retrieve a reward assignment
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateRewardAssignment
      tags: [Rewards]
      summary: Update a reward assignment
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/AssignmentId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardAssign'}
            example: {parameters: {loyalty: {points: 200}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
              example: {id: rewa_…, reward_id: rew_…, related_object_id: camp_…, related_object_type: campaign, parameters: {loyalty: {points: 200}},
                created_at: '2026-12-29T09:00:00.000Z', object: reward_assignment}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteRewardAssignment
      tags: [Rewards]
      summary: Delete a reward assignment
      parameters:
        - $ref: '#/components/parameters/RewardId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/rewards:
    get:
      operationId: listProgramRewards
      tags: [Rewards]
      summary: List a program's reward assignments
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: assignProgramRewards
      tags: [Rewards]
      summary: Add rewards to a program
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/RewardAssign'}}
            example: [{reward: rew_…, parameters: {loyalty: {points: 150}}}]
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/RewardAssignment'}}
              example: [{id: rewa_…, reward_id: rew_…, related_object_id: camp_…, related_object_type: campaign, parameters: {loyalty: {points: 150}},
                created_at: '2026-12-29T09:00:00.000Z', object: reward_assignment}]
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/rewards/{assignmentId}:
    get:
      operationId: getRewardAssignmentOfProgram
      tags: [Rewards]
      summary: Retrieve a reward assignment (by program)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateRewardAssignmentOfProgram
      tags: [Rewards]
      summary: Update a reward assignment (by program)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RewardAssign'}
            example: {parameters: {loyalty: {points: 200}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
              example: {id: rewa_…, reward_id: rew_…, related_object_id: camp_…, related_object_type: campaign, parameters: {loyalty: {points: 200}},
                created_at: '2026-12-29T09:00:00.000Z', object: reward_assignment}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteRewardAssignmentOfProgram
      tags: [Rewards]
      summary: Delete a reward assignment (by program)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/reward-assignments:
    get:
      operationId: listProgramAssignments
      tags: [Rewards]
      summary: List a program's reward assignments (alias)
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/reward-assignments/{assignmentId}:
    get:
      operationId: getProgramAssignment
      tags: [Rewards]
      summary: Retrieve a reward assignment (alias)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewardAssignment'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/reward-assignments/{assignmentId}/reward:
    get:
      operationId: getAssignedReward
      tags: [Rewards]
      summary: Retrieve the reward of an assignment
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reward'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/rewards:
    get:
      operationId: listMemberRewards
      tags: [Rewards]
      summary: List a member's rewards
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
        - {name: affordable_only, in: query, schema: {type: boolean}, description: 'Excludes rewards that cost more than the card''s balance.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberRewardList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/redemption:
    post:
      operationId: redeemReward
      tags: [Rewards]
      summary: Redeem a reward
      description: 'Deducts the program''s price for the reward from the member''s points. The response includes any code that the reward issues.'
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dry, in: query, schema: {type: boolean}, description: 'Returns the result without applying it. *Scrip extension.*'}
        - {name: now, in: query, schema: {type: string, format: date-time}, description: 'The time to simulate in a dry run. *Scrip extension.*'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {reward: {$ref: '#/components/schemas/RewardUse'}, order: {$ref: '#/components/schemas/Order'}, metadata: {type: object}, tracking_id: {type: string}, customer: {$ref: '#/components/schemas/CustomerRequest'}}}
            example: {reward: {id: rew_…}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redemption'}
              example: {id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {}, amount: 200,
                redemption: null, result: SUCCESS, status: SUCCEEDED, order: null, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…,
                source_id: customer-43, email: 'customer-43@example.com', object: customer}, related_object_type: voucher, related_object_id: v_…,
                loyalty_card: {points: 200}, reward: {id: rew_…, name: 'Free brass bell', stock: null, redeemed: null, attributes: {}, metadata: {},
                type: MATERIAL, parameters: {product: {id: prod_…}}, created_at: '2026-12-29T09:00:00.000Z', object: reward, assignment_id: rewa_…}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/redemption:
    post:
      operationId: redeemRewardOfProgram
      tags: [Rewards]
      summary: Redeem a reward (by program)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dry, in: query, schema: {type: boolean}, description: 'Returns the result without applying it. *Scrip extension.*'}
        - {name: now, in: query, schema: {type: string, format: date-time}, description: 'The time to simulate in a dry run. *Scrip extension.*'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {reward: {$ref: '#/components/schemas/RewardUse'}, order: {$ref: '#/components/schemas/Order'}, metadata: {type: object}, tracking_id: {type: string}, customer: {$ref: '#/components/schemas/CustomerRequest'}}}
            example: {reward: {id: rew_…}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redemption'}
              example: {id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {}, amount: 200,
                redemption: null, result: SUCCESS, status: SUCCEEDED, order: null, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…,
                source_id: customer-43, email: 'customer-43@example.com', object: customer}, related_object_type: voucher, related_object_id: v_…,
                loyalty_card: {points: 200}, reward: {id: rew_…, name: 'Free brass bell', stock: null, redeemed: null, attributes: {}, metadata: {},
                type: MATERIAL, parameters: {product: {id: prod_…}}, created_at: '2026-12-29T09:00:00.000Z', object: reward, assignment_id: rewa_…}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}:
    get:
      operationId: getMember
      tags: [Loyalty members]
      summary: Retrieve a member
      parameters:
        - $ref: '#/components/parameters/MemberId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/balance:
    post:
      operationId: changePoints
      tags: [Loyalty members]
      summary: Adjust a member's points
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PointsChange'}
            example: {points: 500, source_id: welcome-43}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
              example: {points: 500, total: 500, balance: 500, type: loyalty_card, object: balance, operation_type: MANUAL, related_object: {type: voucher,
                id: v_…}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/transactions:
    get:
      operationId: listMemberTransactions
      tags: [Loyalty members]
      summary: List member transactions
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/transactions/export:
    post:
      operationId: exportMemberTransactions
      tags: [Loyalty members]
      summary: Export member transactions
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {parameters: {fields: [id, type, amount]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API,
                exported_object: voucher_transactions, parameters: {fields: [id, type, amount]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/activity:
    get:
      operationId: listMemberActivity
      tags: [Loyalty members]
      summary: List member activity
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/activities:
    get:
      operationId: listMemberActivities
      tags: [Loyalty members]
      summary: List activity (legacy)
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}:
    get:
      operationId: getMemberOfProgram
      tags: [Loyalty members]
      summary: Retrieve a member (by program)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Voucher'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/balance:
    post:
      operationId: changePointsOfProgram
      tags: [Loyalty members]
      summary: Adjust a member's points (by program)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PointsChange'}
            example: {points: 100, source_id: survey-43}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
              example: {points: 100, total: 600, balance: 600, type: loyalty_card, object: balance, operation_type: MANUAL, related_object: {type: voucher,
                id: v_…}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/transactions:
    get:
      operationId: listMemberTransactionsOfProgram
      tags: [Loyalty members]
      summary: List member transactions (by program)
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/points-expiration:
    get:
      operationId: listPointsExpiration
      tags: [Loyalty members]
      summary: List a member's expiring points
      description: Sorted by expiration date, earliest first. Excludes expired points.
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsBucketList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/pending-points:
    get:
      operationId: listPendingPointsOfProgram
      tags: [Loyalty programs]
      summary: List a program's pending points
      description: Sorted by activation date, earliest first. Excludes activated points.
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PendingPointsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/pending-points:
    get:
      operationId: listPendingPointsOfMemberOfProgram
      tags: [Loyalty members]
      summary: List a member's pending points (by program)
      description: Sorted by activation date, earliest first. Excludes activated points.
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PendingPointsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points:
    get:
      operationId: listPendingPoints
      tags: [Loyalty members]
      summary: List a member's pending points
      description: Sorted by activation date, earliest first. Excludes activated points.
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PendingPointsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/activate:
    post:
      operationId: activatePendingPoints
      tags: [Loyalty members]
      summary: Activate pending points
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/PendingPointsId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/cancel:
    post:
      operationId: cancelPendingPoints
      tags: [Loyalty members]
      summary: Cancel pending points
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/PendingPointsId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/balance:
    post:
      operationId: changePendingPoints
      tags: [Loyalty members]
      summary: Adjust pending points
      parameters:
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/PendingPointsId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PendingChange'}
            example: {points: -5}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PointsChanged'}
              example: {points: -5, total: 15, balance: 200, type: loyalty_card, object: balance, operation_type: MANUAL, related_object: {type: voucher,
                id: v_…}}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/points-expiration/export:
    post:
      operationId: exportPointsExpiration
      tags: [Loyalty programs]
      summary: Export expiring and expired points
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {parameters: {fields: [voucher_id, points, expires_at]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API, exported_object: points_expiration,
                parameters: {fields: [voucher_id, points, expires_at]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/transactions/export:
    post:
      operationId: exportMemberTransactionsOfProgram
      tags: [Loyalty members]
      summary: Export member transactions (by program)
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/MemberId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {parameters: {fields: [id, type, amount]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API,
                exported_object: voucher_transactions, parameters: {fields: [id, type, amount]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/activity:
    get:
      operationId: listMemberActivityOfProgram
      tags: [Loyalty members]
      summary: List member activity (by program)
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/loyalties/{campaignId}/members/{memberId}/activities:
    get:
      operationId: listMemberActivitiesOfProgram
      tags: [Loyalty members]
      summary: List activity (by program, legacy)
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders:
    get:
      operationId: listOrders
      tags: [Orders]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createOrder
      x-voucherify-omits: [metadata, total_discount_amount, total_applied_discount_amount]
      tags: [Orders]
      summary: Create or update an order
      description: 'Updates the order with the same ID or source ID, if there is one.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderPut'}
            example: {source_id: web-1004, status: PAID, amount: 5000, customer: {source_id: customer-42}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderCalculated'}
              example: {id: ord_…, source_id: web-1004, status: PAID, amount: 5000, total_discount_amount: 0, total_amount: 5000,
                total_applied_discount_amount: 0, metadata: {}, customer_id: cust_…, referrer_id: null, object: order}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/changes:
    get:
      operationId: listOrderChanges
      tags: [Orders]
      summary: List order changes and returns
      description: 'Returns each change or return of a redeemed order with the amount due, oldest first. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderChangedList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: changeOrder
      tags: [Orders]
      summary: Change a redeemed order
      description: 'Atomically replaces the items, amount or codes, so no other request can take the order''s uses or balances in between. Returns the amount to charge or refund. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/OrderId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderChange'}
            example: {order: {amount: 7500}, reason: 'Item added'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedeemResponse'}
              example: {redemptions: [{id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {},
                redemption: r_…, result: SUCCESS, status: SUCCEEDED, order: {id: ord_…, source_id: web-1003, status: CREATED, amount: 7500,
                total_discount_amount: 1125, total_amount: 6375, total_applied_discount_amount: 1125, metadata: {}, customer_id: cust_…, referrer_id: null,
                object: order}, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…, source_id: customer-41, object: customer},
                related_object_type: voucher, related_object_id: v_…}], order: {id: ord_…, source_id: web-1003, status: CREATED, amount: 7500,
                total_discount_amount: 1125, total_amount: 6375, total_applied_discount_amount: 1125, metadata: {}, customer_id: cust_…, referrer_id: null,
                object: order}, difference_due: 2125, credits_due: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/returns:
    post:
      operationId: returnFromOrder
      tags: [Refunds]
      summary: Return items of an order
      description: 'Calculates the refund for returned items, and restores the corresponding gift card balances and budgets. With `amount`, it records a refund without a return. The codes remain used. It covers all active redemptions of the order. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Dry'
        - $ref: '#/components/parameters/OrderId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReturnRequest'}
            example: {items: [{source_id: bell, quantity: 1}], reason: Damaged}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Return'}
              example: {id: rr_…, object: return, date: '2026-12-29T09:00:00.000Z', redemption: r_…, policy: KEEP, amount: 1190, items: [{line: 1,
                source_id: bell, quantity: 1, left_quantity: 1, amount: 1190}], rest_amount: 0, redemptions: [{redemption: r_…, rollback: rr_…,
                code: SUMMER15-STAFF}], refundable_amount: 7905, customer_id: cust_…, reason: Damaged, tracking_id: null, metadata: {}}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/rollbacks:
    post:
      operationId: rollbackOrder
      tags: [Refunds]
      summary: Roll back an order
      description: 'Rolls back all active redemptions of the order, and leaves its status. If several requests redeemed on it, they are rolled back one by one, and a retry continues with the rest. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/NotDry'
        - $ref: '#/components/parameters/OrderId'
        - $ref: '#/components/parameters/Reason'
        - $ref: '#/components/parameters/NoAmount'
        - $ref: '#/components/parameters/TrackingId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RollbackRequest'}
            example: {reason: 'Order canceled'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RollbacksResponse'}
              example: {rollbacks: [{id: rr_…, object: redemption_rollback, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null,
                metadata: {}, redemption: r_…, reason: 'Order canceled', result: SUCCESS, status: SUCCEEDED, order: {source_id: web-1009, status: CREATED,
                amount: 10700, total_discount_amount: 1605, total_amount: 9095, total_applied_discount_amount: 1605, metadata: {}, customer_id: cust_…,
                referrer_id: null, object: order}, channel: {channel_id: '…', channel_type: API}, customer: {id: cust_…, source_id: customer-42,
                object: customer}, related_object_type: voucher, related_object_id: v_…}], order: {source_id: web-1009, status: CREATED, amount: 10700,
                total_discount_amount: 1605, total_amount: 9095, total_applied_discount_amount: 1605, metadata: {}, customer_id: cust_…, referrer_id: null,
                object: order}}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/cancellation:
    post:
      operationId: cancelOrder
      tags: [Refunds]
      summary: Cancel an order
      description: 'Does what an update with the status `CANCELED` does, and needs only the `cancel` permission. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/OrderId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderCancellation'}
            example: {}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderCalculated'}
              example: {id: ord_…, source_id: web-1009, status: CANCELED, amount: 10700, total_discount_amount: 0, total_amount: 10700,
                total_applied_discount_amount: 0, metadata: {}, customer_id: cust_…, referrer_id: null, object: order}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/receipt:
    get:
      operationId: getReceipt
      tags: [Refunds]
      summary: Retrieve the receipt of an order
      description: 'The order''s items and money, ready to be displayed. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Receipt'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/gift-cards:
    get:
      operationId: listSoldCards
      tags: [Gift cards]
      summary: List gift cards sold in an order
      description: '*Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SoldCardList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}/gift-cards/{cardNumber}/send:
    post:
      operationId: sendCard
      tags: [Gift cards]
      summary: Send or resend a gift card
      description: 'Sends the card immediately to the current address on its line item. The response omits the code and the page URL. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/OrderId'
        - {name: cardNumber, in: path, required: true, schema: {type: integer, minimum: 1}}
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SoldCard'}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/{orderId}:
    get:
      operationId: getOrder
      x-voucherify-omits: [metadata, total_discount_amount, total_applied_discount_amount]
      tags: [Orders]
      summary: Retrieve an order
      parameters:
        - $ref: '#/components/parameters/OrderId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderCalculated'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateOrder
      x-voucherify-omits: [metadata, total_discount_amount, total_applied_discount_amount]
      tags: [Orders]
      summary: Update an order
      description: 'Omitted fields and metadata keys are unchanged. Other items or another amount on a paid order are recorded as an order change.'
      parameters:
        - $ref: '#/components/parameters/OrderId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderPut'}
            example: {status: PAID}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderCalculated'}
              example: {id: ord_…, source_id: web-1001, status: PAID, amount: 10700, total_discount_amount: 1605, total_amount: 9095,
                total_applied_discount_amount: 1605, metadata: {}, customer_id: cust_…, referrer_id: null, object: order}
        default: {$ref: '#/components/responses/Error'}
  /v1/sold-beyond-limit:
    get:
      operationId: listBeyondLimit
      tags: [Redemptions]
      summary: List over-limit sales
      description: 'Returns discounts and payments that a shop granted and that could not be redeemed afterward.'
      parameters:
        - {name: status, in: query, schema: {type: string, enum: [OPEN, DONE]}}
        - {name: order_id, in: query, schema: {type: string}, description: 'The source ID of an order.'}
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BeyondLimitList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/sold-beyond-limit/{entryId}:
    put:
      operationId: updateBeyondLimit
      tags: [Redemptions]
      summary: Resolve or reopen an over-limit sale
      parameters:
        - {name: entryId, in: path, required: true, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BeyondLimitUpdate'}
            example: {status: DONE}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BeyondLimit'}
              example: {id: sbl_…, object: sold_beyond_limit, order_source_id: offline-1, code: BELLWEEK, related_object_type: voucher, currency: USD,
                given_amount: 1000, amount: 1000, key: voucher_expired, message: 'The voucher has expired.', status: DONE,
                created_at: '2026-12-29T09:00:00.000Z', updated_at: '2026-12-29T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
  /v1/import-answers:
    get:
      operationId: listImportAnswers
      tags: [Code imports]
      summary: List saved import answers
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportAnswerList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/import-answers/{answerId}:
    delete:
      operationId: deleteImportAnswer
      tags: [Code imports]
      summary: Delete a saved import answer
      description: The question is asked again for the next file with that column. Imported codes are unchanged.
      parameters:
        - {name: answerId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions:
    get:
      operationId: listAsyncActions
      tags: [Jobs]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AsyncActionList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}:
    get:
      operationId: getAsyncAction
      tags: [Jobs]
      summary: Retrieve a job
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AsyncAction'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/undo:
    post:
      operationId: undoAsyncAction
      tags: [Jobs]
      summary: Undo a job
      description: 'Starts a job that deletes the codes created by a finished import or generation job. Codes that were redeemed, assigned or reserved, or whose balance changed, are retained and reported as failed. The rest are declined immediately, with `voucher_disabled` until they are deleted. The import''s idempotency key is released. For a bulk update or a promotion plan, it restores the previous values and skips what was edited since. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '202':
          description: The job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/cancel:
    post:
      operationId: cancelAsyncAction
      tags: [Jobs]
      summary: Cancel a job
      description: 'Completed work is retained. Remaining rows are reported as rejected with the reason `job_cancelled`, and the status becomes `FAILED` shortly afterward. Has no effect on a finished job. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: The current state of the job.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AsyncAction'}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/rejects.csv:
    get:
      operationId: exportRejects
      tags: [Jobs]
      summary: Download a job's rejected rows
      description: 'The columns are `row`, `code`, `reason` (an error key) and `details`. Row 0 describes a failure of the whole job. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/deleted.csv:
    get:
      operationId: exportDeletedCodes
      tags: [Jobs]
      summary: Download the codes that a job deleted
      description: 'The only column is `Code`. Available for the last ten bulk deletions. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/async-actions/{asyncActionId}/pins.csv:
    get:
      operationId: exportPINs
      tags: [Jobs]
      summary: Download generated PINs
      description: 'The columns are `Code` and `PIN`. Available for one day after a job with `draw_pin` finishes. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/AsyncActionId'
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/members/{memberId}/holders:
    get:
      operationId: listReferralHolders
      tags: [Referrals]
      summary: List a code's referrer and referees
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHolderList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: addReferees
      tags: [Referrals]
      summary: Add referees
      description: Creates customers that do not exist yet. No rewards are issued.
      parameters:
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReferralHoldersAdd'}
            example: {holders: [{source_id: customer-44}]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHoldersAdded'}
              example: {holders: [{id: rh_…, created_at: '2026-12-29T09:00:00.000Z', redeemable_id: v_…, redeemable_object: voucher, customer_id: cust_…,
                holder_role: REFEREE, campaign_id: camp_…, campaign_type: REFERRAL_PROGRAM, voucher_type: DISCOUNT_VOUCHER, metadata: {},
                object: redeemable_holder}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/members/{memberId}/holders/{holderId}:
    delete:
      operationId: removeReferee
      tags: [Referrals]
      summary: Remove a referee
      description: Only manually added referees can be removed, not those who redeemed the code.
      parameters:
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/HolderId'
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/{campaignId}/members/{memberId}/holders:
    get:
      operationId: listReferralHoldersOfProgram
      tags: [Referrals]
      summary: List a code's referrer and referees (by program)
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHolderList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: addRefereesOfProgram
      tags: [Referrals]
      summary: Add referees (by program)
      description: Creates customers that do not exist yet. No rewards are issued.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReferralHoldersAdd'}
            example: {holders: [{source_id: customer-45}]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralHoldersAdded'}
              example: {holders: [{id: rh_…, created_at: '2026-12-29T09:00:00.000Z', redeemable_id: v_…, redeemable_object: voucher, customer_id: cust_…,
                holder_role: REFEREE, campaign_id: camp_…, campaign_type: REFERRAL_PROGRAM, voucher_type: DISCOUNT_VOUCHER, metadata: {},
                object: redeemable_holder}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/referrals/{campaignId}/members/{memberId}/holders/{holderId}:
    delete:
      operationId: removeRefereeOfProgram
      tags: [Referrals]
      summary: Remove a referee (by program)
      description: Only manually added referees can be removed, not those who redeemed the code.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/ReferralCode'
        - $ref: '#/components/parameters/HolderId'
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/events:
    post:
      operationId: trackEvent
      tags: [Events]
      summary: Track a custom event
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomEvent'}
            example: {event: review, customer: {source_id: customer-42}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomEventAnswer'}
              example: {object: event, type: review, id: ev_…, customer: {id: cust_…, source_id: customer-42, object: customer}, referral: null, loyalty: null,
                metadata: {}}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listEvents
      tags: [Events]
      summary: List events
      description: 'Returns events oldest first, with cursor pagination. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/CreatedAfter'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/events/test:
    post:
      operationId: sendTestEvent
      tags: [Events]
      summary: Send a test event
      description: 'Immediately sends a sample event with `test: true` to one webhook or queue, or to all that subscribe to its type. Has no other effect. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TestEventSend'}
            example: {type: redemption.succeeded, receiver: webh_…}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TestEventSent'}
              example: {event: {id: ev_…, object: event, project_id: proj_…, type: redemption.succeeded, source: API, data: {code: EXAMPLE-10, amount: 1000},
                cursor: '…', created_at: '2026-12-29T09:00:00.000Z'}, receivers: [{id: webh_…, object: webhook, address: 'https://hooks.shop.example/scrip',
                status: 200, duration_ms: 3}], listeners: 0, object: test_event}
        default: {$ref: '#/components/responses/Error'}
  /v1/events/stream:
    get:
      operationId: streamEvents
      tags: [Events]
      summary: Stream events
      description: 'Streams server-sent events, where `id` is the cursor, `event` the type and `data` the event. The starting point is `Last-Event-ID`, `cursor` or `from`, in that order of precedence. A stream that starts at the present first sends an `id` without data, so a client that disconnects before the first event can resume without a gap. Delivery is at least once, and ordered per code. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Cursor'
        - {name: from, in: query, schema: {type: string, enum: [now, beginning], default: now}, description: 'Where to start if there is no cursor.'}
        - {name: test, in: query, schema: {type: boolean}, description: 'Includes test events that are sent through this node.'}
        - $ref: '#/components/parameters/LastEventId'
      responses:
        '200':
          description: Success.
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/refusals:
    get:
      operationId: listRefusals
      tags: [Reports]
      summary: List recent declines
      description: 'Returns declined redemptions, newest first. Each node stores its latest 10,000 for up to 35 days. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/CustomerFilter'
        - $ref: '#/components/parameters/ErrorKeyFilter'
        - {name: with_validations, in: query, schema: {type: boolean}, description: 'Also lists the failed validations of known customers.'}
        - {name: code, in: query, schema: {type: string}, description: 'The code, or its last four characters.'}
        - {name: order_source_id, in: query, schema: {type: string}}
        - {name: request_id, in: query, schema: {type: string}}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefusalList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/refusals/counts:
    get:
      operationId: countRefusals
      tags: [Reports]
      summary: Count declines
      description: 'Returns counts from all nodes by time, campaign and error key, in chronological order. Counts are retained for 35 days. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CampaignFilter'
        - $ref: '#/components/parameters/ErrorKeyFilter'
        - {name: operation, in: query, schema: {type: string, enum: [redemption, validation]}}
        - {name: by, in: query, schema: {type: string, enum: [cause]}, description: 'Breaks down each error key by cause.'}
        - {name: step, in: query, schema: {type: string, enum: [minute, hour, day]}, description: 'The interval that each row covers. Defaults to the whole range.'}
        - $ref: '#/components/parameters/CreatedAfter'
        - $ref: '#/components/parameters/CreatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefusalCounts'}
        default: {$ref: '#/components/responses/Error'}
  /v1/oauth/token:
    post:
      operationId: createToken
      tags: [API keys]
      summary: Create an access token
      description: 'Send the API key in `X-App-Id` and `X-App-Token`, with HTTP Basic authentication, or as `client_id` and `client_secret` in the body. The token expires after 900 seconds. It has the key''s permissions, limited by `scope`: space-separated names such as `validations`, each of which opens the paths below `/v1/NAME`. `api`, the default, opens all paths. An unknown name returns `invalid_scope`.'
      security: [{basic: []}, {}]
      requestBody:
        required: false
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {grant_type: {type: string, const: client_credentials}, client_id: {type: string}, client_secret: {type: string}, scope: {type: string}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OAuthToken'}
        default: {$ref: '#/components/responses/Error'}
  /v1/oauth/introspect:
    post:
      operationId: introspectToken
      tags: [API keys]
      summary: Introspect an access token
      description: Tokens issued for other API keys are reported as inactive.
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {access_token: {type: string}, token: {type: string, description: 'Alias of `access_token`.'}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OAuthTokenState'}
        default: {$ref: '#/components/responses/Error'}
  /v1/oauth/token/revoke:
    post:
      operationId: revokeToken
      tags: [API keys]
      summary: Revoke an access token
      description: 'The token must belong to the calling API key.'
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {access_token: {type: string}, token: {type: string, description: 'Alias of `access_token`.'}}}
      responses:
        '204':
          description: Success.
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/validation:
    post:
      operationId: validateTier
      tags: [Promotions]
      summary: Validate a promotion tier
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
        - $ref: '#/components/parameters/ValidationConsistency'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionValidationRequest'}
            example: {order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          headers:
            X-Data-Age: {$ref: '#/components/headers/DataAge'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TierValidation'}
              example: {valid: true, id: promo_…, name: '10% off', banner: '10% off everything', discount: {type: PERCENT, percent_off: 10},
                discount_amount: 500, applied_discount_amount: 500, order: {amount: 5000, total_discount_amount: 500, total_amount: 4500,
                total_applied_discount_amount: 500, metadata: {}, customer_id: null, referrer_id: null, object: order}, hierarchy: 1, campaign_id: camp_…,
                metadata: {}, object: promotion_tier}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/validation:
    post:
      operationId: validatePromotions
      tags: [Promotions]
      summary: Find applicable promotions
      description: Returns the tiers that currently apply without a code, best first. Each is evaluated independently against the order at its sale prices, with the same limits, budgets, dates and rules as a redemption.
      parameters:
        - $ref: '#/components/parameters/ValidationConsistency'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionValidationRequest'}
            example: {order: {amount: 20000}}
      responses:
        '200':
          description: Success.
          headers:
            X-Data-Age: {$ref: '#/components/headers/DataAge'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionValidation'}
              example: {valid: true, promotions: [{valid: true, id: promo_…, name: '8 % from 150.00 on', banner: '8 % off big orders', discount: {type: PERCENT,
                percent_off: 8}, discount_amount: 1600, applied_discount_amount: 1600, hierarchy: 1, campaign_id: camp_…, metadata: {},
                object: promotion_tier}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers:
    get:
      operationId: listPromotionTiers
      tags: [Promotions]
      summary: List promotion tiers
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTierList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/importCSV:
    post:
      operationId: importPromotions
      tags: [Promotions]
      summary: Import a promotion plan
      description: 'Each row of a CSV or XLSX file creates or updates an automatic promotion. All rows take effect together, and an invalid row changes nothing. See `docs/reference/import-formats.md` for the columns. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - {name: selection, in: query, schema: {type: string}, description: 'The `selection` of a dry run. The import fails with `outdated_copy` if its effect has changed.'}
        - {name: name, in: query, schema: {type: string}, description: 'The name of the plan, of at most 200 bytes. Defaults to the name of the uploaded file.'}
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was changed.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionPlan'}
        '202':
          description: 'The changes are in effect. The job can be undone.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/export.csv:
    get:
      operationId: exportPromotions
      tags: [Promotions]
      summary: Export the promotion plan
      description: 'Lists automatic promotions, except drafts, with their results in the currency of the project. *Scrip extension.*'
      parameters:
        - {name: valid_after, in: query, schema: {type: string}, description: 'A date or timestamp. Omits promotions that ended earlier. Defaults to now.'}
        - {name: valid_before, in: query, schema: {type: string}, description: 'A date or timestamp. Omits promotions that start later.'}
        - $ref: '#/components/parameters/ForSpreadsheet'
      responses:
        '200':
          description: Success.
          content:
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/bulk/preview:
    post:
      operationId: previewPromotionsChange
      tags: [Promotions]
      summary: Preview ending or disabling promotions
      description: 'Nothing is changed. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionsChange'}
            example: {action: end, search: Week 12}
      responses:
        '200':
          description: 'Success.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionPlan'}
              example: {object: promotion_plan, origin: bulk, selection: '…', needs_approval: false, currency: USD, changes: [], errors: [], skipped: [],
                counts: {new: 0, changed: 0, ended: 0, unchanged: 0, overlaps: 0}, overlaps: [], never_wins: [], notes: []}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/bulk/matching:
    post:
      operationId: changePromotions
      tags: [Promotions]
      summary: End or disable promotions
      description: 'Changes up to 5,000 promotions together, and more in batches of that size. Each batch has a job. The response names the last, whose undo reverts all of them. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dry, in: query, schema: {type: boolean}, description: 'Changes nothing, and returns a `PromotionPlan` with status 200 instead of a job.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionsChange'}
            example: {action: end, search: Week 12}
      responses:
        '202':
          description: 'The changes are in effect. The job can be undone.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/{planId}:
    get:
      operationId: getPromotionPlan
      tags: [Promotions]
      summary: Retrieve a promotion plan
      description: 'Returns the preview of a plan that was applied, or whose approval was requested. The last 50 of each are kept. *Scrip extension.*'
      parameters:
        - {name: planId, in: path, required: true, schema: {type: string}, description: 'The ID of the plan, or of its job.'}
      responses:
        '200':
          description: 'Success.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionPlan'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/{planId}/results:
    get:
      operationId: listPromotionPlanResults
      tags: [Reports]
      summary: List the results of a promotion plan
      description: 'Returns the results since launch of all promotions that the plan changes, in its order. It omits those that were deleted or have yet to be created. *Scrip extension.*'
      parameters:
        - {name: planId, in: path, required: true, schema: {type: string}, description: 'The ID of the plan, or of its job.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionResultsList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/{planId}/apply:
    post:
      operationId: applyPromotionPlan
      tags: [Promotions]
      summary: Apply a stored promotion plan
      description: 'Approving a request calls this. A plan applies once, and fails with `outdated_copy` if its promotions or collections have changed. *Scrip extension.*'
      parameters:
        - {name: planId, in: path, required: true, schema: {type: string}, description: 'The ID of the plan, or of its job.'}
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '202':
          description: 'The changes are in effect. The job can be undone.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotion-plans/{planId}/undo:
    post:
      operationId: undoPromotionPlan
      tags: [Promotions]
      summary: Undo a promotion plan
      description: 'Restores the previous terms, and ends the promotions that the plan created. Those edited since are listed as `skipped` in the new plan. Undoing the job does the same, but also needs the right to change codes. *Scrip extension.*'
      parameters:
        - {name: planId, in: path, required: true, schema: {type: string}, description: 'The ID of the plan, or of its job.'}
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dry, in: query, schema: {type: boolean}, description: 'Changes nothing, and returns a `PromotionPlan` with status 200 instead of a job.'}
      responses:
        '202':
          description: 'The changes are in effect. The job can be undone.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}:
    get:
      operationId: getPromotionTier
      tags: [Promotions]
      summary: Retrieve a promotion tier
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePromotionTier
      tags: [Promotions]
      summary: Update a promotion tier
      description: Applies to every redemption that starts after the response.
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionTierUpdate'}
            example: {banner: '10% off everything'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
              example: {id: promo_…, name: '10% off', banner: '10% off everything', action: {discount: {type: PERCENT, percent_off: 10}}, metadata: {},
                hierarchy: 1, campaign_id: camp_…, category_id: null, active: true, object: promotion_tier}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deletePromotionTier
      tags: [Promotions]
      summary: Delete a promotion tier
      description: 'The tier''s redemptions are retained and can still be rolled back.'
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/enable:
    post:
      operationId: enablePromotionTier
      tags: [Promotions]
      summary: Enable a promotion tier
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/disable:
    post:
      operationId: disablePromotionTier
      tags: [Promotions]
      summary: Disable a promotion tier
      description: Redemptions of the tier that start after the response are declined.
      parameters:
        - $ref: '#/components/parameters/PromotionTierId'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/tiers/{promotionTierId}/redemption:
    post:
      operationId: redeemPromotionTier
      tags: [Redemptions]
      summary: Redeem a promotion tier (legacy)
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
            example: {order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/RedemptionMinimal'}]}
              example: {id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: null, tracking_id: null, metadata: {}, redemption: null,
                result: SUCCESS, status: SUCCEEDED, order: {id: ord_…, status: CREATED, amount: 5000, total_discount_amount: 500, total_amount: 4500,
                total_applied_discount_amount: 500, metadata: {}, customer_id: null, referrer_id: null, object: order}, channel: {channel_id: '…',
                channel_type: API}, customer: null, related_object_type: promotion_tier, related_object_id: promo_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/{campaignId}/tiers:
    get:
      operationId: listCampaignTiers
      tags: [Promotions]
      summary: List a campaign's tiers
      description: 'Returns all tiers, sorted by `hierarchy`.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTierList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createPromotionTier
      tags: [Promotions]
      summary: Create a promotion tier
      description: 'The campaign must be of type `PROMOTION`.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionTierCreate'}
            example: {name: '10% off', action: {discount: {type: PERCENT, percent_off: 10}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTier'}
              example: {id: promo_…, name: '10% off', banner: '', action: {discount: {type: PERCENT, percent_off: 10}}, metadata: {}, hierarchy: 1,
                campaign_id: camp_…, category_id: null, active: true, object: promotion_tier}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/stacks:
    get:
      operationId: listPromotionStacks
      tags: [Promotions]
      summary: List promotion stacks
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStackList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/{campaignId}/stacks:
    get:
      operationId: listCampaignStacks
      tags: [Promotions]
      summary: List a campaign's stacks
      parameters:
        - $ref: '#/components/parameters/CampaignId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStackList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createPromotionStack
      tags: [Promotions]
      summary: Create a promotion stack
      description: A stack redeems several tiers of a campaign in order, under one ID.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionStackCreate'}
            example: {name: 'Opening week', tiers: {ids: [promo_…, promo_…]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStack'}
              example: {id: stack_…, name: 'Opening week', tiers: {ids: [promo_…, promo_…]}, campaign_id: camp_…, category_id: null, categories: [],
                object: promotion_stack}
        default: {$ref: '#/components/responses/Error'}
  /v1/promotions/{campaignId}/stacks/{stackId}:
    get:
      operationId: getPromotionStack
      tags: [Promotions]
      summary: Retrieve a promotion stack
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/StackId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStack'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePromotionStack
      tags: [Promotions]
      summary: Update a promotion stack
      description: Applies to every redemption that starts after the response.
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/StackId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionStackUpdate'}
            example: {name: 'Opening month'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionStack'}
              example: {id: stack_…, name: 'Opening month', tiers: {ids: [promo_…, promo_…]}, campaign_id: camp_…, category_id: null, categories: [],
                object: promotion_stack}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deletePromotionStack
      tags: [Promotions]
      summary: Delete a promotion stack
      description: 'The stack''s tiers are retained.'
      parameters:
        - $ref: '#/components/parameters/CampaignId'
        - $ref: '#/components/parameters/StackId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/prices:
    post:
      operationId: listPrices
      tags: [Validations]
      summary: Get sale prices
      description: 'Returns the list price and the sale price of one unit of each line, as if it were alone in the cart. Only campaigns with `sale` apply. Nothing is reserved, so a cart costs more once a limit runs out. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/ValidationConsistency'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PricesRequest'}
            example: {order: {items: [{source_id: cap, price: 2000}]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Prices'}
              example: {object: list, data_ref: data, data: [{price: 2000, sale_price: 2000}], total: 1}
        default: {$ref: '#/components/responses/Error'}
  /v1/qualifications:
    post:
      operationId: qualify
      tags: [Validations]
      summary: Find eligible offers
      description: Returns the offers that a customer can use, best deal first. Each is evaluated independently against the order at its sale prices, with the same limits, budgets, dates and rules as a redemption.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
            example: {order: {amount: 20000}, options: {limit: 1, filters: {resource_type: {conditions: {$is: [promotion_tier]}}}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Qualification'}
              example: {redeemables: {object: list, data_ref: data, data: [{id: promo_…, object: promotion_tier, created_at: '2026-12-08T09:00:00.000Z',
                name: '8 % from 150.00 on', metadata: {}, result: {discount: {type: PERCENT, percent_off: 8}}, validation_rules_assignments: {object: list,
                data_ref: data, data: [{id: asgm_…}], total: 1}}], total: 1, has_more: false}, order: {amount: 20000, total_discount_amount: 0,
                total_amount: 20000, total_applied_discount_amount: 0, metadata: {}, customer_id: null, referrer_id: null, object: order},
                stacking_rules: {redeemables_limit: 30, applicable_redeemables_limit: 30, applicable_redeemables_per_category_limit: 30,
                applicable_exclusive_redeemables_limit: 1, applicable_exclusive_redeemables_per_category_limit: 1, exclusive_categories: [],
                joint_categories: [], redeemables_application_mode: ALL, redeemables_sorting_rule: REQUESTED_ORDER, applicable_redeemables_category_limits: {},
                redeemables_no_effect_rule: SKIP, no_effect_skip_categories: [], no_effect_redeem_anyway_categories: [],
                redeemables_products_application_mode: STACK, redeemables_rollback_order_mode: WITH_ORDER}}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/qualification:
    post:
      operationId: qualifyVouchers
      tags: [Validations]
      summary: Find a customer's eligible vouchers (legacy)
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
            example: {customer: {source_id: customer-42}, order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualifiedList'}
              example: {object: list, data_ref: data, data: [{id: '…', object: voucher, code: '…', created_at: '2026-12-29T09:00:00.000Z', metadata: {},
                result: {discount: {type: PERCENT, percent_off: 10}}, validation_rules_assignments: {object: list, data_ref: data, data: [], total: 0}}],
                total: 1, has_more: false}
        default: {$ref: '#/components/responses/Error'}
  /v1/campaigns/qualification:
    post:
      operationId: qualifyCampaigns
      tags: [Validations]
      summary: Find eligible campaigns (legacy)
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
            example: {order: {amount: 2000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QualifiedList'}
              example: {object: list, data_ref: data, data: [{id: camp_…, object: campaign, created_at: '2026-12-08T09:00:00.000Z', name: flash-sale,
                metadata: {}, result: {discount: {type: PERCENT, percent_off: 25}}, validation_rules_assignments: {object: list, data_ref: data, data: [],
                total: 0}}, {id: camp_…, object: campaign, created_at: '2026-12-08T09:00:00.000Z', name: summer-sale, metadata: {},
                result: {discount: {type: PERCENT, percent_off: 15}}, validation_rules_assignments: {object: list, data_ref: data, data: [], total: 0}},
                {id: camp_…, object: campaign, created_at: '2026-12-29T09:00:00.000Z', name: autumn, metadata: {}, result: {discount: {type: PERCENT,
                percent_off: 10}}, validation_rules_assignments: {object: list, data_ref: data, data: [], total: 0}}], total: 3, has_more: false}
        default: {$ref: '#/components/responses/Error'}
  /v1/project:
    get:
      operationId: getProject
      tags: [Projects]
      summary: Retrieve the current project
      description: '*Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Project'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateProject
      tags: [Projects]
      summary: Update project settings
      description: 'Omitted fields are unchanged. *Scrip extension.*'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProjectUpdate'}
            example: {time_zone: UTC}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Project'}
              example: {id: proj_…, name: default, currency: USD, case_sensitive: false, defaults: '2027-01', email_identity: address, idempotency_source: order,
                rollback_window_seconds: null, time_zone: UTC, sessions_per_customer: 10, cancel_rolls_back: true, questions_stop_imports: true,
                goodwill_a_day: null, card_sales_a_day: null, stacking_rules: {redeemables_limit: 30, applicable_redeemables_limit: 30,
                applicable_redeemables_per_category_limit: 30, applicable_exclusive_redeemables_limit: 1,
                applicable_exclusive_redeemables_per_category_limit: 1, exclusive_categories: [], joint_categories: [], redeemables_application_mode: ALL,
                redeemables_sorting_rule: REQUESTED_ORDER, applicable_redeemables_category_limits: {}, redeemables_no_effect_rule: SKIP,
                no_effect_skip_categories: [], no_effect_redeem_anyway_categories: [], redeemables_products_application_mode: STACK,
                redeemables_rollback_order_mode: WITH_ORDER}, evaluation: 3, repricing: as_sold, price_lists: newest, not_goods: {shipping: [], fees: []},
                public_keys: {origins: ['https://shop.example'], allow: [redeem, publish, track, update_customer]}, created_at: '2026-12-08T09:00:00.000Z',
                object: project, sessions_take_over: true, releases: {campaigns: false, budget_above: null, card_above: null, codes_above: null}}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules:
    get:
      operationId: listValidationRules
      tags: [Validation rules]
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
        - {name: start_date, in: query, schema: {type: string}, description: 'Only return rules created at or after this timestamp or date.'}
        - {name: end_date, in: query, schema: {type: string}, description: 'Only return rules created before this timestamp or date.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRuleList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createValidationRule
      x-voucherify-omits: [applicable_to, assignments_count, excluded]
      tags: [Validation rules]
      summary: Create a validation rule
      description: To apply the rule, reference it when you create a campaign, or assign it later.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleCreate'}
            example: {name: 'Minimum order', rules: {'1': {name: order.amount, conditions: {$more_than_or_equal: [5000]}}, logic: '1'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRule'}
              example: {id: val_…, name: 'Minimum order', rules: {'1': {conditions: {$more_than_or_equal: [5000]}, name: order.amount}, logic: '1'},
                applicable_to: {excluded: [], included: [], included_all: true}, type: expression, context_type: global, assignments_count: 0,
                created_at: '2026-12-29T09:00:00.000Z', object: validation_rules}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}:
    get:
      operationId: getValidationRule
      tags: [Validation rules]
      summary: Retrieve a validation rule
      parameters:
        - $ref: '#/components/parameters/RuleId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRule'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateValidationRule
      tags: [Validation rules]
      summary: Update a validation rule
      description: Applies to every redemption that starts after the response.
      parameters:
        - $ref: '#/components/parameters/RuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleUpdate'}
            example: {error: {message: 'Spend at least 50.00'}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRule'}
              example: {id: val_…, name: 'Minimum order', rules: {'1': {conditions: {$more_than_or_equal: [5000]}, name: order.amount}, logic: '1'},
                error: {message: 'Spend at least 50.00'}, applicable_to: {excluded: [], included: [], included_all: true}, type: expression,
                context_type: global, assignments_count: 0, created_at: '2026-12-29T09:00:00.000Z', object: validation_rules}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteValidationRule
      tags: [Validation rules]
      summary: Delete a validation rule
      description: 'The rule must have no assignments.'
      parameters:
        - $ref: '#/components/parameters/RuleId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules-assignments:
    get:
      operationId: listRuleAssignments
      tags: [Validation rules]
      summary: List all rule assignments
      parameters:
        - name: related_object_id
          in: query
          description: The ID of a campaign, a voucher or a promotion tier.
          schema: {type: string}
        - name: rule
          in: query
          description: The ID of a validation rule.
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/test:
    post:
      operationId: testValidationRule
      tags: [Validation rules]
      summary: Test a validation rule
      description: 'Evaluates the rule or a draft against orders, treating usage counters as zero. Has no side effects. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/RuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleTest'}
            example: {samples: [{order: {amount: 4999}}]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationRuleTested'}
              example: {object: validation_rule_test, total: 1, passed: 0, data: [{valid: false, key: order_rules_violated,
                checks: [{name: 'rule 1: order.amount', key: order_rules_violated, passed: false}]}]}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/validation:
    post:
      operationId: validateWithRule
      tags: [Validation rules]
      summary: Test a validation rule on one order (legacy)
      description: Treats usage counters as zero. Has no side effects.
      parameters:
        - $ref: '#/components/parameters/RuleId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleSample'}
            example: {order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleValidation'}
              example: {valid: true, rule_id: val_…, applicable_to: {data: [], total: 0, data_ref: data, object: list}}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/assignments:
    get:
      operationId: listValidationRuleAssignments
      tags: [Validation rules]
      summary: List a rule's assignments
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleAssignmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: assignValidationRule
      tags: [Validation rules]
      summary: Assign a validation rule
      description: A campaign can have up to 5 distinct rules. A voucher or promotion tier can have one more of its own.
      parameters:
        - $ref: '#/components/parameters/RuleId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValidationRuleAssign'}
            example: {related_object_type: campaign, related_object_id: autumn}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleAssignment'}
              example: {id: asgm_…, rule_id: val_…, related_object_id: camp_…, related_object_type: campaign, created_at: '2026-12-29T09:00:00.000Z',
                object: validation_rules_assignment}
        default: {$ref: '#/components/responses/Error'}
  /v1/validation-rules/{ruleId}/assignments/{assignmentId}:
    delete:
      operationId: unassignValidationRule
      tags: [Validation rules]
      summary: Delete a rule assignment
      parameters:
        - $ref: '#/components/parameters/RuleId'
        - $ref: '#/components/parameters/AssignmentId'
      responses:
        '204': {description: 'The rule no longer applies to the object.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products:
    get:
      operationId: listProducts
      tags: [Products]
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
        - {name: identifier, in: query, schema: {type: array, items: {type: string}}, description: 'The ID, source ID or barcode of a product or one of its SKUs, ignoring case. Repeat it to look up several products. Barcodes are the metadata fields `barcode`, `ean`, `gtin` and `upc`. *Scrip extension.*'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putProduct
      tags: [Products]
      summary: Create or update a product
      description: Updates the product with the same ID or source ID, or creates one.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductPut'}
            example: {source_id: jersey, name: Jersey, price: 4900}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Product'}
              example: {id: prod_…, source_id: jersey, name: Jersey, price: 4900, attributes: [], metadata: {}, image_url: null,
                created_at: '2026-12-29T09:00:00.000Z', object: product}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/{productId}:
    get:
      operationId: getProduct
      tags: [Products]
      summary: Retrieve a product
      parameters:
        - $ref: '#/components/parameters/ProductId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Product'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateProduct
      tags: [Products]
      summary: Update a product
      parameters:
        - $ref: '#/components/parameters/ProductId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductPut'}
            example: {price: 4500}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Product'}
              example: {id: prod_…, source_id: jersey, name: Jersey, price: 4500, attributes: [], metadata: {}, image_url: null,
                created_at: '2026-12-29T09:00:00.000Z', object: product}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteProduct
      tags: [Products]
      summary: Delete a product and its SKUs
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - {name: force, in: query, description: 'Accepted for SDK compatibility. Deletion is always permanent.', schema: {type: boolean}}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/{productId}/skus:
    get:
      operationId: listSKUs
      tags: [Products]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKUList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putSKU
      tags: [Products]
      summary: Create or update a SKU
      description: Updates the SKU with the same ID or source ID, or creates one. SKU source IDs are unique within a project.
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SKUPut'}
            example: {source_id: jersey-m, sku: 'Jersey M', price: 4500}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKU'}
              example: {id: sku_…, source_id: jersey-m, product_id: prod_…, sku: 'Jersey M', price: 4500, currency: null, attributes: {}, image_url: null,
                metadata: {}, created_at: '2026-12-29T09:00:00.000Z', object: sku}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/{productId}/skus/{skuId}:
    put:
      operationId: updateSKU
      tags: [Products]
      summary: Update a SKU
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/SkuId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SKUPut'}
            example: {price: 3900}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKU'}
              example: {id: sku_…, source_id: jersey-m, product_id: prod_…, sku: 'Jersey M', price: 3900, currency: null, attributes: {}, image_url: null,
                metadata: {}, created_at: '2026-12-29T09:00:00.000Z', object: sku}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSKU
      tags: [Products]
      summary: Delete a SKU
      parameters:
        - $ref: '#/components/parameters/ProductId'
        - $ref: '#/components/parameters/SkuId'
        - {name: force, in: query, description: 'Accepted for SDK compatibility. Deletion is always permanent.', schema: {type: boolean}}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/skus/{skuId}:
    get:
      operationId: getSKU
      tags: [Products]
      summary: Retrieve a SKU
      parameters:
        - $ref: '#/components/parameters/SkuId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SKU'}
        default: {$ref: '#/components/responses/Error'}
  /v1/product-collections:
    get:
      operationId: listProductCollections
      tags: [Products]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollectionList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createProductCollection
      tags: [Products]
      summary: Create a product collection
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductCollectionCreate'}
            example: {name: Winter, type: AUTO_UPDATE, filter: {metadata.season: {conditions: {$is: [winter]}}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollection'}
              example: {id: pc_…, name: Winter, type: AUTO_UPDATE, filter: {metadata.season: {conditions: {$is: [winter]}}},
                created_at: '2026-12-29T09:00:00.000Z', object: products_collection}
        default: {$ref: '#/components/responses/Error'}
  /v1/product-collections/{productCollectionId}:
    put:
      operationId: updateProductCollection
      tags: [Products]
      summary: Update a product collection
      parameters:
        - $ref: '#/components/parameters/ProductCollectionId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductCollectionUpdate'}
            example: {name: 'Winter range'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollection'}
              example: {id: pc_…, name: 'Winter range', type: AUTO_UPDATE, created_at: '2026-12-29T09:00:00.000Z', object: products_collection}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: getProductCollection
      tags: [Products]
      summary: Retrieve a product collection
      parameters:
        - $ref: '#/components/parameters/ProductCollectionId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductCollection'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteProductCollection
      tags: [Products]
      summary: Delete a product collection
      description: The products are retained. Discounts that target the collection no longer match any item.
      parameters:
        - $ref: '#/components/parameters/ProductCollectionId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/product-collections/{productCollectionId}/products:
    get:
      operationId: listCollectionProducts
      tags: [Products]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CollectionProductList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/segments:
    get:
      operationId: listSegments
      tags: [Segments]
      summary: List segments
      description: '*Scrip extension.*'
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SegmentList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createSegment
      tags: [Segments]
      summary: Create a segment
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SegmentCreate'}
            example: {name: Gold, type: auto-update, filter: {metadata.level: {conditions: {$is: [gold]}}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Segment'}
              example: {id: seg_…, name: Gold, type: auto-update, filter: {metadata.level: {conditions: {$is: [gold]}}}, created_at: '2026-12-29T09:00:00.000Z',
                object: segment}
        default: {$ref: '#/components/responses/Error'}
  /v1/segments/{segmentId}:
    get:
      operationId: getSegment
      tags: [Segments]
      summary: Retrieve a segment
      parameters:
        - $ref: '#/components/parameters/SegmentId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Segment'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSegment
      tags: [Segments]
      summary: Delete a segment
      parameters:
        - $ref: '#/components/parameters/SegmentId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/segments:
    get:
      operationId: listCustomerSegments
      tags: [Segments]
      summary: List a customer's segments
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomerSegmentList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/categories:
    get:
      operationId: listCategories
      tags: [Categories]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CategoryList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putCategory
      tags: [Categories]
      summary: Create or update a category
      description: Updates the category with the same name, or creates one.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CategoryPut'}
            example: {name: clearance, hierarchy: 1}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Category'}
              example: {id: cat_…, name: clearance, hierarchy: 1, created_at: '2026-12-29T09:00:00.000Z', object: category}
        default: {$ref: '#/components/responses/Error'}
  /v1/categories/{categoryId}:
    get:
      operationId: getCategory
      tags: [Categories]
      summary: Retrieve a category
      parameters:
        - $ref: '#/components/parameters/CategoryId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Category'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateCategory
      tags: [Categories]
      summary: Update a category
      parameters:
        - $ref: '#/components/parameters/CategoryId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CategoryPut'}
            example: {hierarchy: 2}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Category'}
              example: {id: cat_…, name: clearance, hierarchy: 2, created_at: '2026-12-29T09:00:00.000Z', object: category}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteCategory
      tags: [Categories]
      summary: Delete a category
      description: Codes and campaigns retain the category name.
      parameters:
        - $ref: '#/components/parameters/CategoryId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/metadata-schemas:
    get:
      operationId: listMetadataSchemas
      tags: [Metadata schemas]
      summary: List metadata schemas
      parameters:
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchemaList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/metadata-schemas/{resource}:
    get:
      operationId: getMetadataSchema
      tags: [Metadata schemas]
      summary: Retrieve a resource's metadata schema
      parameters:
        - {name: resource, in: path, required: true, description: 'The schema ID, or a resource type such as `voucher`.', schema: {type: string}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects:
    get:
      operationId: listProjects
      tags: [Projects]
      summary: List projects
      description: 'Returns the projects that you can access. Management keys, `ADMIN` keys of the `default` project, and signed-in users who are not limited to some projects can access all.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProjectList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createProject
      tags: [Projects]
      summary: Create a project
      description: 'Returns the project''s first `ADMIN` key in `server_side_key`. It cannot be retrieved again.'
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
            example: {name: Staging, currency: EUR, timezone: 'Europe/Berlin'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProject'}
              example: {id: proj_…, name: Staging, timezone: 'Europe/Berlin', currency: EUR, case_sensitive_codes: false, client_trusted_domains: [],
                client_redeem_enabled: false, client_publish_enabled: false, client_create_customer_enabled: false, client_loyalty_events_enabled: false,
                created_at: '2026-12-29T09:00:00.000Z', defaults: '2027-01'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}:
    get:
      operationId: getManagedProject
      tags: [Projects]
      summary: Retrieve a project
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProject'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateManagedProject
      tags: [Projects]
      summary: Update a project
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
            example: {timezone: 'Europe/Paris'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedProject'}
              example: {id: proj_…, name: Staging, timezone: 'Europe/Paris', currency: EUR, case_sensitive_codes: false, client_trusted_domains: [],
                client_redeem_enabled: false, client_publish_enabled: false, client_create_customer_enabled: false, client_loyalty_events_enabled: false,
                created_at: '2026-12-29T09:00:00.000Z', defaults: '2027-01'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/users/invite:
    post:
      operationId: inviteUser
      tags: [Managed users]
      summary: Invite a user
      description: The user receives a link by email, and can open only the listed projects.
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
            example: {email: 'finance@shop.example', projects: {proj_…: VIEWER}}
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sinks:
    get:
      operationId: listSinks
      tags: [Queues]
      summary: List sinks
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SinkList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createSink
      tags: [Queues]
      summary: Create a sink
      description: The sink receives events that occur after its creation.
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
            example: {name: Warehouse, address: 'nats://queue.shop.example:4222', events: [redemption.succeeded]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
              example: {id: sink_…, name: Warehouse, address: 'nats://queue.shop.example:4222', subject: scrip, events: [redemption.succeeded], active: true,
                sent: 0, created_at: '2026-12-29T09:00:00.000Z', object: sink}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sinks/{sinkId}:
    get:
      operationId: getSink
      tags: [Queues]
      summary: Retrieve a sink
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The ID of a sink.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateSink
      tags: [Queues]
      summary: Update a sink
      description: 'Omitted fields are unchanged. When re-enabled, processing resumes where it stopped.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The ID of a sink.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SinkPut'}
            example: {active: false}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
              example: {id: sink_…, name: Warehouse, address: 'nats://queue.shop.example:4222', subject: scrip, events: [redemption.succeeded], active: false,
                sent: 0, created_at: '2026-12-29T09:00:00.000Z', object: sink}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSink
      tags: [Queues]
      summary: Delete a sink
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The ID of a sink.'}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sinks/{sinkId}/replay:
    post:
      operationId: replaySink
      tags: [Queues]
      summary: Replay events
      description: Resends the events of a time range, oldest first, then resumes normal delivery.
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
        - {name: sinkId, in: path, required: true, schema: {type: string}, description: 'The ID of a sink.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SinkReplay'}
            example: {from: '2025-03-01T00:00:00Z'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sink'}
              example: {id: sink_…, name: Warehouse, address: 'nats://queue.shop.example:4222', subject: scrip, events: [redemption.succeeded], active: true,
                sent: 0, created_at: '2026-12-29T09:00:00.000Z', object: sink}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources:
    get:
      operationId: listSources
      tags: [Queues]
      summary: List sources
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SourceList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createSource
      tags: [Queues]
      summary: Create a source
      description: Consumes commands from a queue, starting with the oldest available message.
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
            example: {name: Orders, address: 'nats://queue.shop.example:4222', subject: commands, key_id: key_…}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Source'}
              example: {id: src_…, name: Orders, address: 'nats://queue.shop.example:4222', subject: commands, key_id: key_…, active: true, taken: 0,
                refused: 0, known: 0, dead_letters: 0, created_at: '2026-12-29T09:00:00.000Z', object: source}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}:
    get:
      operationId: getSource
      tags: [Queues]
      summary: Retrieve a source
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The ID of a source.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Source'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateSource
      tags: [Queues]
      summary: Update a source
      description: 'Omitted fields are unchanged. When re-enabled, processing resumes where it stopped.'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The ID of a source.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SourcePut'}
            example: {active: false}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Source'}
              example: {id: src_…, name: Orders, address: 'nats://queue.shop.example:4222', subject: commands, key_id: key_…, active: false, taken: 0,
                refused: 0, known: 0, dead_letters: 0, created_at: '2026-12-29T09:00:00.000Z', object: source}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteSource
      tags: [Queues]
      summary: Delete a source
      description: Also deletes its dead letters. Processed messages are still recognized as duplicates.
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The ID of a source.'}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters:
    get:
      operationId: listDeadLetters
      tags: [Queues]
      summary: List dead letters
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The ID of a source.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeadLetterList'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters/{deadLetterId}:
    delete:
      operationId: dropDeadLetter
      tags: [Queues]
      summary: Delete a dead letter
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The ID of a source.'}
        - {name: deadLetterId, in: path, required: true, schema: {type: string}, description: 'The ID of a dead letter.'}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters/{deadLetterId}/retry:
    post:
      operationId: retryDeadLetter
      tags: [Queues]
      summary: Retry a dead letter
      description: The dead letter is removed once its command has a result. If the command is rejected, that error is returned.
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
        - {name: sourceId, in: path, required: true, schema: {type: string}, description: 'The ID of a source.'}
        - {name: deadLetterId, in: path, required: true, schema: {type: string}, description: 'The ID of a dead letter.'}
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks:
    get:
      operationId: listWebhooks
      tags: [Webhooks]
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createWebhook
      tags: [Webhooks]
      summary: Create a webhook
      description: The webhook receives events that occur after its creation. The signing secret is returned only in this response.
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
            example: {target_url: 'https://hooks.shop.example/scrip', events: [redemption.succeeded]}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: webh_…, target_url: 'https://hooks.shop.example/scrip', events: [redemption.succeeded], active: true, secret: whsec_…,
                max_concurrency: 8, created_at: '2026-12-29T09:00:00.000Z', object: webhook}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks/{webhookId}:
    get:
      operationId: getWebhook
      tags: [Webhooks]
      summary: Retrieve a webhook
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The ID of a webhook.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateWebhook
      tags: [Webhooks]
      summary: Update a webhook
      description: Omitted fields are unchanged.
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The ID of a webhook.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookPut'}
            example: {active: false}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
              example: {id: webh_…, target_url: 'https://hooks.shop.example/scrip', events: [redemption.succeeded], active: false,
                max_concurrency: 8, created_at: '2026-12-29T09:00:00.000Z', object: webhook}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteWebhook
      tags: [Webhooks]
      summary: Delete a webhook
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The ID of a webhook.'}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries:
    get:
      operationId: listWebhookDeliveries
      tags: [Webhooks]
      summary: List webhook deliveries
      description: 'Returns recent deliveries, newest first. *Scrip extension.*'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The ID of a webhook.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookDeliveryList'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{eventId}:
    post:
      operationId: sendWebhookAgain
      tags: [Webhooks]
      summary: Redeliver an event
      description: 'Resends a recent event and returns the result. *Scrip extension.*'
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ProjectId'
        - {name: webhookId, in: path, required: true, schema: {type: string}, description: 'The ID of a webhook.'}
        - {name: eventId, in: path, required: true, schema: {type: string}, description: 'The ID of an event.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookDelivery'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/users:
    get:
      operationId: listUsers
      tags: [Managed users]
      summary: List users
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedUserList'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/users/{userId}:
    get:
      operationId: getUser
      tags: [Managed users]
      summary: Retrieve a user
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedUser'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateUser
      tags: [Managed users]
      summary: Update a user's role
      description: A user has one role in all their projects. If they have several, a role with further permissions returns `not_supported`.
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
            example: {role: VIEWER}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedUser'}
              example: {id: stf_…, login: 'marketing@shop.example', email: 'marketing@shop.example', first_name: Marketing, last_name: '', projects: {},
                is_owner: false}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/stacking-rules:
    get:
      operationId: listStackingRules
      tags: [Projects]
      summary: List the stacking rules
      description: Each project has exactly one set of stacking rules.
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStackingList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createStackingRules
      tags: [Projects]
      summary: Update the stacking rules
      description: 'Updates the specified fields of the project''s existing stacking rules.'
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
            example: {applicable_redeemables_limit: 2}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStacking'}
              example: {id: stack_…, redeemables_limit: 30, applicable_redeemables_limit: 2, applicable_redeemables_per_category_limit: 2,
                applicable_exclusive_redeemables_limit: 1, applicable_exclusive_redeemables_per_category_limit: 1, exclusive_categories: [],
                joint_categories: [], redeemables_application_mode: ALL, redeemables_sorting_rule: REQUESTED_ORDER, applicable_redeemables_category_limits: {},
                redeemables_no_effect_rule: SKIP, no_effect_skip_categories: [], no_effect_redeem_anyway_categories: [],
                redeemables_products_application_mode: STACK, redeemables_rollback_order_mode: WITH_ORDER, created_at: '2026-12-08T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/stacking-rules/{stackingRulesId}:
    get:
      operationId: getStackingRules
      tags: [Projects]
      summary: Retrieve the stacking rules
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStacking'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateStackingRules
      tags: [Projects]
      summary: Update the stacking rules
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
            example: {applicable_redeemables_limit: 3}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedStacking'}
              example: {id: stack_…, redeemables_limit: 30, applicable_redeemables_limit: 3, applicable_redeemables_per_category_limit: 3,
                applicable_exclusive_redeemables_limit: 1, applicable_exclusive_redeemables_per_category_limit: 1, exclusive_categories: [],
                joint_categories: [], redeemables_application_mode: ALL, redeemables_sorting_rule: REQUESTED_ORDER, applicable_redeemables_category_limits: {},
                redeemables_no_effect_rule: SKIP, no_effect_skip_categories: [], no_effect_redeem_anyway_categories: [],
                redeemables_products_application_mode: STACK, redeemables_rollback_order_mode: WITH_ORDER, created_at: '2026-12-08T09:00:00.000Z'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteStackingRules
      tags: [Projects]
      summary: Reset the stacking rules
      security:
        - {managementId: [], managementToken: []}
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/StackingRulesId'
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/metadata-schemas:
    get:
      operationId: manageMetadataSchemas
      tags: [Metadata schemas]
      summary: List metadata schemas
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManagedSchemaList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: putMetadataSchema
      tags: [Metadata schemas]
      summary: Create or update a metadata schema
      description: Updates the schema for the same resource type, or creates one. It is enforced on subsequent metadata writes.
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataSchemaPut'}
            example: {related_object: order, properties: {channel: {type: string, optional: true}}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
              example: {id: ms_…, related_object: order, properties: {channel: {optional: true, type: string}}, allow_defined_only: false,
                created_at: '2026-12-29T09:00:00.000Z', object: metadata_schema}
        default: {$ref: '#/components/responses/Error'}
  /management/v1/projects/{projectId}/metadata-schemas/{metadataSchemaId}:
    get:
      operationId: manageMetadataSchema
      tags: [Metadata schemas]
      summary: Retrieve a metadata schema
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/MetadataSchemaId'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateMetadataSchema
      tags: [Metadata schemas]
      summary: Update a metadata schema
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/MetadataSchemaId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataSchemaPut'}
            example: {allow_defined_only: true}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MetadataSchema'}
              example: {id: ms_…, related_object: order, properties: {channel: {optional: true, type: string}}, allow_defined_only: true,
                created_at: '2026-12-29T09:00:00.000Z', object: metadata_schema}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteMetadataSchema
      tags: [Metadata schemas]
      summary: Delete a metadata schema
      description: Metadata for the resource type is no longer validated.
      parameters:
        - $ref: '#/components/parameters/ProjectId'
        - $ref: '#/components/parameters/MetadataSchemaId'
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/importCSV:
    post:
      operationId: importCustomersCSV
      tags: [Customers]
      summary: Import customers from a CSV file
      description: 'See `docs/reference/import-formats.md` for the columns. Other columns become metadata, except password columns, which are dropped and reported in `notes`.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was changed.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/importCSV:
    post:
      operationId: importProductsCSV
      tags: [Products]
      summary: Import products from a CSV file
      description: 'Prices are in major units. See `docs/reference/import-formats.md` for the columns. Other columns become metadata.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was changed.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/skus/importCSV:
    post:
      operationId: importSKUsCSV
      tags: [Products]
      summary: Import SKUs from a CSV file
      description: 'Prices are in major units. See `docs/reference/import-formats.md` for the columns. Other columns become metadata.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was changed.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/bulk/async:
    post:
      operationId: updateCustomers
      tags: [Customers]
      summary: Create or update customers in bulk
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/CustomerRequest'}}
            example: [{source_id: customer-42, metadata: {level: silver}}]
      responses:
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/bulk/async:
    post:
      operationId: updateProducts
      tags: [Products]
      summary: Create or update products in bulk
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/ProductPut'}}
            example: [{source_id: gloves, price: 2500}]
      responses:
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/export:
    post:
      operationId: exportOrders
      tags: [Exports]
      summary: Export orders
      description: 'Same as `POST /v1/exports` with `exported_object` set to `order`.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExportCreate'}
            example: {parameters: {fields: [source_id, status, amount]}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Export'}
              example: {id: exp_…, object: export, created_at: '2026-12-29T09:00:00.000Z', status: SCHEDULED, channel: API, exported_object: order,
                parameters: {fields: [source_id, status, amount]}, result: null, user_id: null, format: csv, rows: 0}
        default: {$ref: '#/components/responses/Error'}
  /v1/orders/import:
    post:
      operationId: importOrders
      tags: [Orders]
      summary: Create or update orders in bulk
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/OrderPut'}}
            example: [{source_id: old-17, status: PAID, amount: 5000, created_at: '2025-03-01T09:00:00Z', customer: {source_id: customer-42}}]
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was changed.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/history/importCSV:
    post:
      operationId: importHistoryCSV
      tags: [Orders]
      summary: Import order history
      description: 'Imports orders or redemptions from another system and marks them as `past`. See `docs/reference/import-formats.md` for the formats. Creates an `ORDERS.IMPORT` job with one row per order. Requires the `redemptions` and `balances` scopes. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/ImportDry'
        - {name: dates, in: query, schema: {type: string, enum: [dmy, mdy]}, description: 'The order of day and month, if the file is ambiguous.'}
        - $ref: '#/components/parameters/ImportMap'
        - $ref: '#/components/parameters/ImportAnswers'
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: '#/components/schemas/CSVUpload'}
      responses:
        '200':
          description: 'The result of a dry run (`dry=true`). Nothing was changed.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/bulk/async:
    post:
      operationId: updateVouchers
      tags: [Vouchers]
      summary: Update vouchers in bulk
      description: 'Each item identifies its voucher by `code`.'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: '#/components/schemas/VoucherUpdate'}}
            example: [{code: SUMMER15-STAFF, metadata: {channel: partners}}]
      responses:
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/bulk/preview:
    post:
      operationId: previewMatching
      tags: [Vouchers]
      summary: Preview a bulk change
      description: 'Counts the vouchers that the change would affect. Has no side effects. *Scrip extension.*'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MatchingChange'}
            example: {search: SPRING-10, change: {active: false}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MatchingPreview'}
              example: {matched: 1, changed: 1, with_balance: 0, selection: '…', object: matching_preview}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/bulk/matching:
    post:
      operationId: changeMatching
      tags: [Vouchers]
      summary: Update or delete matching vouchers
      description: 'The job applies to the vouchers that match at the time of the request, and skips any that are modified in the meantime. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - {name: dry, in: query, schema: {type: boolean}, description: 'Changes nothing, and returns a `MatchingPreview` with status 200 instead of a job.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MatchingChange'}
            example: {search: SPRING-10, change: {active: false}, selection: '…'}
      responses:
        '202':
          description: The job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/metadata/async:
    post:
      operationId: changeCustomersMetadata
      tags: [Customers]
      summary: Update customer metadata in bulk
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataChange'}
            example: {source_ids: [customer-42], metadata: {level: silver}}
      responses:
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/products/metadata/async:
    post:
      operationId: changeProductsMetadata
      tags: [Products]
      summary: Update product metadata in bulk
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataChange'}
            example: {source_ids: [gloves, jacket], metadata: {season: winter}}
      responses:
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/vouchers/metadata/async:
    post:
      operationId: changeVouchersMetadata
      tags: [Vouchers]
      summary: Update voucher metadata in bulk
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataChange'}
            example: {codes: [SUMMER15-STAFF], metadata: {channel: partners}}
      responses:
        '202':
          description: The upload was saved and the job was created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accepted'}
              example: {async_action_id: aa_…}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys:
    get:
      operationId: listKeys
      tags: [API keys]
      summary: List API keys
      description: 'Secrets are not included. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/Filters'
        - $ref: '#/components/parameters/UpdatedAfter'
        - $ref: '#/components/parameters/UpdatedBefore'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/APIKeyList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: createKey
      tags: [API keys]
      summary: Create an API key
      description: '`app_token` is returned only in this response. *Scrip extension.*'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/APIKeyCreate'}
            example: {name: 'Online shop', role: SHOP}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/APIKey'}
              example: {id: key_…, app_id: key_…, app_token: '…', name: 'Online shop', role: SHOP, created_at: '2026-12-29T09:00:00.000Z', object: api_key}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/{keyId}:
    delete:
      operationId: revokeKey
      tags: [API keys]
      summary: Revoke an API key
      description: 'Also closes the key''s event streams and downloads. Revoking the last non-expiring `ADMIN` key fails with `last_admin_key`. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/KeyId'
      responses:
        '204': {description: 'The key was revoked, effective immediately.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/{keyId}/rotate:
    post:
      operationId: rotateKey
      tags: [API keys]
      summary: Rotate an API key
      description: 'Issues a new secret alongside the current one. At most two secrets are valid at a time. Access obtained with an older secret ends when that secret is retired. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/KeyId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
            example: {}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/APIKey'}
              example: {id: key_…, app_id: key_…, app_token: '…', name: 'Online shop', role: SHOP, created_at: '2026-12-29T09:00:00.000Z', object: api_key}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/token:
    post:
      operationId: createCustomerToken
      tags: [Browser API]
      summary: Create a customer token
      description: 'Identifies a customer in requests with a public key. Create the token on your server after the customer signs in, and send it from the browser as `X-Customer-Token`. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerTokenCreate'}
            example: {ttl: 900}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomerToken'}
              example: {token: sct_…, customer_id: cust_…, expires_at: '2026-12-29T09:15:00.000Z', object: customer_token}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/nodes:
    get:
      operationId: listNodes
      tags: [Health]
      summary: List cluster nodes
      description: 'Queries the status of each node and reports whether it is safe to stop. A node that does not respond has `reached: false`. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/audit:
    get:
      operationId: listAudit
      tags: [Audit log]
      summary: List audit log entries
      description: 'Returns changes newest first. Some roles see only their own changes. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: by, in: query, schema: {type: string}, description: 'Part of a user''s email address or an API key''s name.'}
        - {name: event, in: query, schema: {type: string}, description: 'An event name such as `campaign.updated`, or its first segment.'}
        - {name: resource, in: query, schema: {type: string}, description: 'The ID of the changed resource.'}
        - {$ref: '#/components/parameters/CreatedAfter'}
        - {$ref: '#/components/parameters/CreatedBefore'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Limit'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditEntryList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mails:
    get:
      operationId: listMails
      tags: [Emails]
      summary: List queued emails
      description: 'Returns pending emails and those abandoned within the last week. In demo mode, returns the emails that would have been sent. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mails/{mailId}:
    delete:
      operationId: deleteMail
      tags: [Emails]
      summary: Delete a queued email
      description: 'Cancels delivery if the email is still pending. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: mailId, in: path, required: true, schema: {type: string}, description: 'The ID of an email.'}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mail-texts:
    get:
      operationId: listMailTexts
      tags: [Emails]
      summary: List email templates
      description: '*Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailTextList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/mail-texts/{textId}:
    put:
      operationId: putMailText
      tags: [Emails]
      summary: Update an email template
      description: 'Creates the template if it does not exist in that language. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: textId, in: path, required: true, schema: {type: string}, description: 'The template name and language, separated by a period, such as `invitation.de`.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailTextPut'}
            example: {subject: 'Votre code', body: 'Votre code pour {shop} : {code}'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailText'}
              example: {id: sign_in_code.fr, template: sign_in_code, language: fr, subject: 'Votre code', body: 'Votre code pour {shop} : {code}', own: true,
                fields: [shop, code, minutes], needs: code, object: mail_text}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteMailText
      tags: [Emails]
      summary: Reset an email template
      description: 'Restores the built-in text. Templates in languages other than English and German are deleted. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: textId, in: path, required: true, schema: {type: string}, description: 'The template name and language, separated by a period, such as `invitation.de`.'}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/customers/{customerId}/portal-link:
    post:
      operationId: createPortalLink
      tags: [Customer portal]
      summary: Create a portal link
      description: 'Create the link on your server after the customer signs in. It can start one session. In an iframe on your site, it displays the portal until the link expires. *Scrip extension.*'
      parameters:
        - $ref: '#/components/parameters/CustomerId'
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalLinkCreate'}
            example: {ttl: 900}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalLink'}
              example: {path: '/my/#sce_…', token: sce_…, customer_id: cust_…, expires_at: '2026-12-29T09:15:00.000Z', object: portal_link}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/session:
    post:
      operationId: enterPortal
      tags: [Customer portal]
      summary: Sign in to the portal
      description: 'Sets an HttpOnly session cookie that is valid for 30 days. Requires the `X-Scrip-Console` header. *Scrip extension.*'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalEnter'}
            example: {token: '…'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalSession'}
              example: {customer_id: cust_…, name: '', email: 'customer-43@example.com', shop: Bicicleta, project_id: proj_…, time_zone: UTC,
                expires_at: '2027-01-28T09:15:00.000Z', customer_qr: '<svg …', object: portal_session}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: getPortalSession
      tags: [Customer portal]
      summary: Retrieve the portal session
      description: 'Requests with a session cookie also require the `X-Scrip-Console` header. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalSession'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: leavePortal
      tags: [Customer portal]
      summary: Sign out
      description: 'Revokes the session immediately. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      parameters:
        - {name: everywhere, in: query, schema: {type: boolean}, description: 'Revokes all of the customer''s existing sessions.'}
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/codes:
    post:
      operationId: sendPortalCode
      tags: [Customer portal]
      summary: Email a sign-in code
      description: 'The code and the returned ticket can start one session within ten minutes. Unknown addresses become new customers. Requires the `X-Scrip-Console` header. *Scrip extension.*'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalCodeSend'}
            example: {email: 'customer-43@example.com'}
      responses:
        '200':
          description: The code was sent, whether or not the address belongs to a customer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalTicket'}
              example: {ticket: '…', expires_at: '2026-12-29T09:15:00.000Z', object: portal_ticket}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/wallet:
    get:
      operationId: getWallet
      tags: [Customer portal]
      summary: Retrieve the wallet
      description: 'Returns claimable offers, the customer''s 100 newest codes, and up to 200 older codes that are neither used up nor expired. Each is checked as in a redemption. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Wallet'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/cards:
    post:
      operationId: addCard
      tags: [Customer portal]
      summary: Add a gift card to the wallet
      description: 'The card must have a balance, a PIN and no owner. Any failure returns `not_applicable` and counts toward brute-force protection. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalCardAdd'}
            example: {code: GIFT-7K2M-9QXD-4HBT, pin: '4711'}
      responses:
        '200':
          description: The card was assigned to the customer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IDRef'}
              example: {id: v_…}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/rewards:
    post:
      operationId: buyReward
      tags: [Customer portal]
      summary: Buy a reward
      description: 'Spends points of the customer''s loyalty card on a reward that issues a code or gift card. Any other reward, or another price than `points`, is declined. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalRewardPurchase'}
            example: {voucher_id: v_…, reward_id: rew_…, points: 200}
      responses:
        '200':
          description: The points were spent, and `reward.voucher` is the new code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redemption'}
              example: {id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {}, amount: 200,
                redemption: null, result: SUCCESS, status: SUCCEEDED, order: null, channel: {channel_id: '…', channel_type: API}, related_object_type: voucher,
                related_object_id: v_…, customer: {id: cust_…, object: customer}, loyalty_card: {points: 200}}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/claims:
    post:
      operationId: claim
      tags: [Customer portal]
      summary: Claim a code
      description: 'Assigns a code from a `claimable` campaign before responding. Each customer gets one code, and repeated claims return the same one. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PortalClaim'}
            example: {campaign_id: camp_…}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
              example: {id: pub_…, object: publication, created_at: '2026-12-29T09:00:00.000Z', customer_id: cust_…, source_id: null, channel: API,
                metadata: {}, result: SUCCESS, customer: {id: cust_…, source_id: customer-43, email: 'customer-43@example.com', object: customer, summary: null,
                loyalty: null, referrals: null}, vouchers_id: [v_…], voucher: {id: v_…, code: '…', campaign_id: camp_…, type: DISCOUNT_VOUCHER,
                discount: {type: PERCENT, percent_off: 10}, active: true, metadata: {}, is_referral_code: false, created_at: '2026-12-29T09:00:00.000Z',
                object: voucher}}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/codes/{voucherId}/transactions:
    get:
      operationId: listWalletTransactions
      tags: [Customer portal]
      summary: List card transactions
      description: 'Cards that the customer does not own are reported as not found. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      parameters:
        - {name: voucherId, in: path, required: true, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: cursor, in: query, schema: {type: string}, description: 'The `next_cursor` value from the previous page.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/redemptions:
    get:
      operationId: listPortalRedemptions
      tags: [Customer portal]
      summary: List the customer's redemptions
      description: 'Sorted newest first. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: cursor, in: query, schema: {type: string}, description: 'The `next_cursor` value from the previous page.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedemptionList'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/profile:
    get:
      operationId: getPortalProfile
      tags: [Customer portal]
      summary: Retrieve the profile
      description: 'Same as `GET /v1/customers/{customerId}`. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePortalProfile
      tags: [Customer portal]
      summary: Update the profile
      description: 'The identifying fields `source_id`, `email` and `phone` cannot be changed, and metadata cannot be removed. `null` clears any other field. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CustomerUpdate'}
            example: {birthdate: '1990-05-17'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
              example: {id: cust_…, source_id: customer-43, email: 'customer-43@example.com', birthdate: '1990-05-17', address: {}, metadata: {},
                loyalty: {points: 200, referred_customers: 0, campaigns: {}}, referrals: {total: 0, campaigns: []}, assets: {cockpit_url: ''},
                created_at: '2026-12-29T09:00:00.000Z', object: customer}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deletePortalCustomer
      tags: [Customer portal]
      summary: Delete the customer
      description: 'Same as `DELETE /v1/customers/{customerId}`. Also revokes all of the customer''s sessions. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/consents:
    get:
      operationId: listPortalConsents
      tags: [Customer portal]
      summary: List consents
      description: 'Same as `GET /v1/consents`. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Consents'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updatePortalConsents
      tags: [Customer portal]
      summary: Update consents
      description: 'Same as `PUT /v1/customers/{customerId}/consents`. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: {type: boolean}}
            example: {letters: false}
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /portal/v1/export:
    get:
      operationId: exportPortal
      tags: [Customer portal]
      summary: Export personal data
      description: 'Returns the customer''s profile, codes, redemptions, orders and events. *Scrip extension.*'
      security:
        - {customerSession: []}
        - {customerLink: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PortalExport'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/session:
    post:
      operationId: signIn
      tags: [Account]
      summary: Sign in
      description: 'Sets an HttpOnly session cookie that is valid for twelve hours. Requires the `X-Scrip-Console` header. *Scrip extension.*'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffSignIn'}
            example: {email: 'owner@shop.example', password: 'correct horse battery'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
              example: {id: sts_…, member: {id: stf_…, email: 'owner@shop.example', name: Owner, role: owner, state: active, second_factor: false,
                created_at: '2026-12-29T09:00:00.000Z', object: staff_member}, rights: {code: change}, sees_codes: true, current: true,
                created_at: '2026-12-29T09:00:00.000Z', expires_at: '2026-12-30T09:15:00.000Z', object: staff_session}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: getStaffSession
      tags: [Account]
      summary: Retrieve your session and permissions
      description: 'Requests with a session cookie also require the `X-Scrip-Console` header. *Scrip extension.*'
      security:
        - {session: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: signOut
      tags: [Account]
      summary: Sign out
      description: 'Revokes the session immediately. *Scrip extension.*'
      security:
        - {session: []}
      responses:
        '204': {description: 'Signed out.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/links:
    post:
      operationId: useStaffLink
      tags: [Account]
      summary: Set a password with a sign-in link
      description: 'Each link can be used once. If you omit the password, returns the link''s user without signing in. *Scrip extension.*'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffLinkUse'}
            example: {token: '…', email: 'owner@shop.example', name: Owner, password: 'correct horse battery'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
              example: {id: sts_…, member: {id: stf_…, email: 'owner@shop.example', name: Owner, role: owner, state: active, second_factor: false,
                created_at: '2026-12-29T09:00:00.000Z', object: staff_member}, rights: {code: change}, sees_codes: true, current: true,
                created_at: '2026-12-29T09:00:00.000Z', expires_at: '2026-12-30T09:15:00.000Z', object: staff_session}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/provider:
    post:
      operationId: beginProvider
      tags: [Account]
      summary: Start single sign-on
      description: 'Returns the authorization URL of the identity provider, which redirects back to `/console/entered`. *Scrip extension.*'
      security: []
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffProvider'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/provider/session:
    post:
      operationId: enterByProvider
      tags: [Account]
      summary: Complete single sign-on
      description: 'Works once, and only in the browser that started the sign-in. *Scrip extension.*'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffProviderEnter'}
            example: {code: '…', state: '…'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSession'}
              example: {id: sts_…, member: {id: stf_…, email: 'support@shop.example', name: Support, role: support, state: active, second_factor: false,
                created_at: '2026-12-29T09:00:00.000Z', object: staff_member}, rights: {code: read}, sees_codes: false, current: true,
                created_at: '2026-12-29T09:00:00.000Z', expires_at: '2026-12-30T09:15:00.000Z', object: staff_session}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/resets:
    post:
      operationId: resetStaffPassword
      tags: [Account]
      summary: Request a password reset
      description: 'Emails a reset link to the user. The response does not reveal whether the account exists. *Scrip extension.*'
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffReset'}
            example: {email: 'owner@shop.example'}
      responses:
        '204': {description: 'An email is sent if the account exists.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/sessions:
    get:
      operationId: listStaffSessions
      tags: [Account]
      summary: List your sessions
      description: 'Sorted newest first. *Scrip extension.*'
      security:
        - {session: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffSessionList'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/sessions/{sessionId}:
    delete:
      operationId: endStaffSession
      tags: [Account]
      summary: Revoke one of your sessions
      description: 'Use this to sign out on another device. *Scrip extension.*'
      security:
        - {session: []}
      parameters:
        - {name: sessionId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: 'The session was revoked.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/filters:
    get:
      operationId: listSavedFilters
      tags: [Account]
      summary: List saved filters
      description: 'Returns your own and shared filters for console lists. *Scrip extension.*'
      security:
        - {session: []}
      parameters:
        - {name: project, in: query, schema: {type: string}, description: 'The project ID. Defaults to the first project.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SavedFilterList'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: putSavedFilter
      tags: [Account]
      summary: Save a filter
      description: 'Replaces any filter with the same list and name. *Scrip extension.*'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SavedFilterPut'}
            example: {name: 'Gift cards', list: vouchers, query: 'type=GIFT_VOUCHER'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SavedFilter'}
              example: {id: flt_…, name: 'Gift cards', list: vouchers, query: 'type=GIFT_VOUCHER', shared: false, mine: true, object: saved_filter}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/filters/{filterId}:
    delete:
      operationId: deleteSavedFilter
      tags: [Account]
      summary: Delete a saved filter
      description: 'Users who manage the team can also delete filters shared by others. *Scrip extension.*'
      security:
        - {session: []}
      parameters:
        - {name: filterId, in: path, required: true, schema: {type: string}}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/password:
    put:
      operationId: changeStaffPassword
      tags: [Account]
      summary: Change your password
      description: 'Revokes your other sessions. *Scrip extension.*'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffPassword'}
            example: {current: 'correct horse battery', password: 'another long passphrase'}
      responses:
        '204': {description: 'Updated.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/language:
    put:
      operationId: setStaffLanguage
      tags: [Account]
      summary: Set your email language
      description: 'The console sets this to your display language. *Scrip extension.*'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffLanguage'}
            example: {language: de}
      responses:
        '204': {description: 'Success.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/second-factor:
    post:
      operationId: beginSecondFactor
      tags: [Account]
      summary: Set up or remove two-factor authentication
      description: 'Returns the secret for an authenticator app. Sign-in does not require a code until you confirm the setup. *Scrip extension.*'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffFactorBegin'}
            example: {password: 'correct horse battery'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffFactor'}
              example: {secret: '…', uri: 'otpauth://totp/…', object: staff_second_factor}
        '204': {description: 'Two-factor authentication was removed.'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: confirmSecondFactor
      tags: [Account]
      summary: Confirm two-factor authentication
      description: 'After confirmation, every sign-in requires a code. Backup codes are returned only in this response. *Scrip extension.*'
      security:
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffFactorConfirm'}
            example: {secret: '…', code: '…', password: 'correct horse battery'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffBackupCodes'}
              example: {codes: ['…', '…', '…', '…', '…', '…', '…', '…', '…', '…'], object: staff_backup_codes}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/members:
    get:
      operationId: listStaffMembers
      tags: [Users]
      summary: List users
      description: 'Also available to `ADMIN` keys. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffMemberList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: inviteStaff
      tags: [Users]
      summary: Invite a user
      description: 'Returns a link for the user to set a password. Only owners can create owners. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffMemberCreate'}
            example: {email: 'marketing@shop.example', name: Marketing, role: marketer}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffLink'}
              example: {token: stf_…, expires_at: '2027-01-05T09:15:00.000Z', member: {id: stf_…, email: 'marketing@shop.example', name: Marketing,
                role: marketer, state: invited, second_factor: false, created_at: '2026-12-29T09:00:00.000Z', object: staff_member}, mailed: true,
                object: staff_link}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/members/{staffId}:
    put:
      operationId: updateStaff
      tags: [Users]
      summary: Update a user
      description: 'Changing the role or disabling the user revokes all of their sessions. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: staffId, in: path, required: true, schema: {type: string}, description: 'The ID or email address of a user.'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffMemberUpdate'}
            example: {role: support}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffMember'}
              example: {id: stf_…, email: 'marketing@shop.example', name: Marketing, role: support, state: invited, second_factor: false,
                created_at: '2026-12-29T09:00:00.000Z', object: staff_member}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteStaff
      tags: [Users]
      summary: Delete a user
      description: 'Revokes the user''s sessions. The last owner cannot be deleted. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: staffId, in: path, required: true, schema: {type: string}, description: 'The ID or email address of a user.'}
      responses:
        '204': {description: 'Deleted.'}
        default: {$ref: '#/components/responses/Error'}
  /staff/v1/members/{staffId}/link:
    post:
      operationId: linkStaff
      tags: [Users]
      summary: Create a sign-in link
      description: 'Use this if a user has lost their invitation or password. Invalidates the previous link. *Scrip extension.*'
      security:
        - {appId: [], appToken: []}
        - {bearer: []}
        - {session: []}
      parameters:
        - {name: staffId, in: path, required: true, schema: {type: string}, description: 'The ID or email address of a user.'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object}
            example: {}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffLink'}
              example: {token: stf_…, expires_at: '2027-01-05T09:15:00.000Z', member: {id: stf_…, email: 'marketing@shop.example', name: Marketing,
                role: support, state: invited, second_factor: false, created_at: '2026-12-29T09:00:00.000Z', object: staff_member}, mailed: true,
                object: staff_link}
        default: {$ref: '#/components/responses/Error'}
  /v1/guessers:
    get:
      operationId: listGuessers
      tags: [Browser API]
      summary: List brute-force suspects
      description: 'Returns the networks, customers and public keys with recent failed code attempts on this node, most attempts first. *Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GuesserList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/guessers/{guesserId}:
    delete:
      operationId: forgetGuesser
      tags: [Browser API]
      summary: Clear a brute-force block
      description: '*Scrip extension.*'
      parameters:
        - {name: guesserId, in: path, required: true, schema: {type: string}, description: 'An ID from the list, or any IP address in the network.'}
      responses:
        '204': {description: 'The count of failed attempts was reset.'}
        default: {$ref: '#/components/responses/Error'}
  /v1/automations:
    get:
      operationId: getAutomations
      tags: [Automations]
      summary: Retrieve automations
      description: '*Scrip extension.*'
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Automations'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: updateAutomations
      tags: [Automations]
      summary: Update automations
      description: 'A newly enabled automation applies only to tasks that become due afterward. *Scrip extension.*'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AutomationsUpdate'}
            example: {consent: letters, code_ends: {days: 7, channel: event}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Automations'}
              example: {consent: letters, messages_an_hour: 1000, hour: 9, language: en, birthday: null, after_order: null, absence: null, balance_ends: null,
                points_end: null, code_ends: {days: 7, channel: event, since: '2026-12-29T09:00:00.000Z'}, budget: null, object: automations}
        default: {$ref: '#/components/responses/Error'}
  /stop/{pageId}:
    get:
      operationId: getStopPage
      tags: [Automations]
      summary: Show the unsubscribe page
      description: 'This is the `stop_url` of an event. Requires no authentication and has no side effects. *Scrip extension.*'
      security: []
      parameters:
        - {name: pageId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Success.
          content:
            text/html: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: stopMessages
      tags: [Automations]
      summary: Unsubscribe from automated messages
      description: 'Sets the customer''s consent to `false`. Supports one-click unsubscribe (RFC 8058). The request body is ignored. *Scrip extension.*'
      security: []
      parameters:
        - {name: pageId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Success.
          content:
            text/html: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
  /gift-cards/{pageId}:
    get:
      operationId: getCardPage
      tags: [Gift cards]
      summary: Show a printable gift card
      description: 'This is the `page_url` of a sold card. Requires no authentication. *Scrip extension.*'
      security: []
      parameters:
        - {name: pageId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Success.
          content:
            text/html: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
  /assets/{assetId}:
    get:
      operationId: getAsset
      tags: [Vouchers]
      summary: Retrieve a QR code or barcode
      description: 'The URL is in the voucher''s `assets`. Requires no authentication. *Scrip extension.*'
      security: []
      parameters:
        - {name: assetId, in: path, required: true, schema: {type: string}, description: 'The asset ID, followed by `.png` or `.svg`.'}
      responses:
        '200':
          description: Success.
          content:
            image/png: {schema: {type: string, format: binary}}
            image/svg+xml: {schema: {type: string, format: binary}}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/promotions/validation:
    get:
      operationId: publicValidatePromotions
      tags: [Browser API]
      summary: Find applicable promotions
      description: 'Used by `voucherify.js` when no code is given. Accepts the same parameters as `/client/v1/validate`.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - {name: code, in: query, schema: {type: string}, description: 'Has no effect.'}
        - {name: amount, in: query, schema: {type: string}, description: 'The order amount, in minor units.'}
        - {name: item, in: query, style: deepObject, schema: {type: object}, description: 'Line items, such as `item[0][product_id]` and `item[0][quantity]`.'}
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
        - $ref: '#/components/parameters/ValidationConsistency'
      responses:
        '200':
          description: Success.
          headers:
            X-Data-Age: {$ref: '#/components/headers/DataAge'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionValidation'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/validate:
    get:
      operationId: publicValidateVoucher
      tags: [Browser API]
      summary: Validate a voucher (legacy)
      description: 'Used by `voucherify.js`. Nested fields use brackets, as in `item[0][quantity]=2`, `customer[source_id]=ann` and `metadata[channel]=web`. The strings `undefined` and `null` are treated as absent. An inapplicable voucher returns 200 with `valid: false`.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - {name: code, in: query, required: true, schema: {type: string}}
        - {name: amount, in: query, schema: {type: string}, description: 'The order amount, in minor units.'}
        - {name: item, in: query, style: deepObject, schema: {type: object}, description: 'Line items, such as `item[0][product_id]` and `item[0][quantity]`.'}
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
        - $ref: '#/components/parameters/ValidationConsistency'
        - {name: dry, in: query, schema: {type: boolean}, description: '`true` is rejected if the request would reserve. *Scrip extension.*'}
      responses:
        '200':
          description: Success.
          headers:
            X-Data-Age: {$ref: '#/components/headers/DataAge'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherValidation'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/validations:
    post:
      operationId: publicValidate
      tags: [Browser API]
      summary: Validate codes
      description: 'Same as `POST /v1/validations`, but an inapplicable voucher returns only `not_applicable` unless the caller is allowed to see it. `session` creates a reservation if the project allows it.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/ValidationConsistency'
        - {name: dry, in: query, schema: {type: boolean}, description: '`true` is rejected if the request would reserve. *Scrip extension.*'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
            example: {redeemables: [{object: voucher, id: SUMMER15-STAFF}], order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          headers:
            X-Data-Age: {$ref: '#/components/headers/DataAge'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValidationResponse'}
              example: {valid: true, redeemables: [{status: APPLICABLE, id: SUMMER15-STAFF, object: voucher, result: {discount: {type: PERCENT,
                percent_off: 15}}}], order: {amount: 5000, total_discount_amount: 750, total_amount: 4250, total_applied_discount_amount: 750, metadata: {},
                customer_id: null, referrer_id: null, object: order}, stacking_rules: {redeemables_limit: 30, applicable_redeemables_limit: 30,
                applicable_redeemables_per_category_limit: 30, applicable_exclusive_redeemables_limit: 1,
                applicable_exclusive_redeemables_per_category_limit: 1, exclusive_categories: [], joint_categories: [], redeemables_application_mode: ALL,
                redeemables_sorting_rule: REQUESTED_ORDER, applicable_redeemables_category_limits: {}, redeemables_no_effect_rule: SKIP,
                no_effect_skip_categories: [], no_effect_redeem_anyway_categories: [], redeemables_products_application_mode: STACK,
                redeemables_rollback_order_mode: WITH_ORDER}}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/redemptions:
    post:
      operationId: publicRedeem
      tags: [Browser API]
      summary: Redeem codes
      description: 'Same as `POST /v1/redemptions`. Requires a customer, and `redeem` in the project''s `public_keys.allow`.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RedeemRequest'}
            example: {redeemables: [{object: voucher, id: SUMMER15-STAFF}], order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedeemResponse'}
              example: {redemptions: [{id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {},
                redemption: null, result: SUCCESS, status: SUCCEEDED, order: {id: ord_…, status: CREATED, amount: 5000, total_discount_amount: 750,
                total_amount: 4250, total_applied_discount_amount: 750, metadata: {}, customer_id: cust_…, referrer_id: null, object: order},
                channel: {channel_id: key_…, channel_type: API}, customer: {id: cust_…, source_id: customer-42, object: customer}, related_object_type: voucher,
                related_object_id: v_…}], order: {id: ord_…, status: CREATED, amount: 5000, total_discount_amount: 750, total_amount: 4250,
                total_applied_discount_amount: 750, metadata: {}, customer_id: cust_…, referrer_id: null, object: order}}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/redeem:
    post:
      operationId: publicRedeemVoucher
      tags: [Browser API]
      summary: Redeem a voucher (legacy)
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
            example: {order: {amount: 5000}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redemption'}
              example: {id: r_…, object: redemption, date: '2026-12-29T09:00:00.000Z', customer_id: cust_…, tracking_id: null, metadata: {}, redemption: null,
                result: SUCCESS, status: SUCCEEDED, order: {id: ord_…, status: CREATED, amount: 5000, total_discount_amount: 750, total_amount: 4250,
                total_applied_discount_amount: 750, metadata: {}, customer_id: cust_…, referrer_id: null, object: order}, channel: {channel_id: key_…,
                channel_type: API}, customer: {id: cust_…, source_id: customer-42, object: customer}, related_object_type: voucher, related_object_id: v_…}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/qualifications:
    post:
      operationId: publicQualify
      tags: [Browser API]
      summary: Find eligible offers
      description: 'Same as `POST /v1/qualifications`. A customer''s codes are included only with their customer token, and campaigns only if a browser can claim their codes.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerToken'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualificationRequest'}
            example: {scenario: CUSTOMER_WALLET, order: {amount: 5000}, options: {limit: 1}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Qualification'}
              example: {redeemables: {object: list, data_ref: data, data: [{id: '…', object: voucher, code: '…', created_at: '2026-12-29T09:00:00.000Z',
                metadata: {}, result: {discount: {type: PERCENT, percent_off: 10}}, validation_rules_assignments: {object: list, data_ref: data,
                data: [{id: asgm_…}], total: 1}}], total: 2, has_more: true}, order: {amount: 5000, total_discount_amount: 0, total_amount: 5000,
                total_applied_discount_amount: 0, metadata: {}, customer_id: null, referrer_id: null, object: order}, stacking_rules: {redeemables_limit: 30,
                applicable_redeemables_limit: 30, applicable_redeemables_per_category_limit: 30, applicable_exclusive_redeemables_limit: 1,
                applicable_exclusive_redeemables_per_category_limit: 1, exclusive_categories: [], joint_categories: [], redeemables_application_mode: ALL,
                redeemables_sorting_rule: REQUESTED_ORDER, applicable_redeemables_category_limits: {}, redeemables_no_effect_rule: SKIP,
                no_effect_skip_categories: [], no_effect_redeem_anyway_categories: [], redeemables_products_application_mode: STACK,
                redeemables_rollback_order_mode: WITH_ORDER}}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/promotions/tiers:
    get:
      operationId: publicPromotionTiers
      tags: [Browser API]
      summary: List active promotion tiers
      description: 'Omits `limits` and `summary`.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/Order'
        - {name: is_available, in: query, schema: {type: boolean}, description: 'Accepts `true`.'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionTierList'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/publish:
    post:
      operationId: publicPublish
      tags: [Browser API]
      summary: Claim a code
      description: 'Assigns a code to the customer in the token, ignoring any customer in the body. Requires a campaign with `join_once`, and `publish` in the project''s `public_keys.allow`.'
      security:
        - {clientId: [], clientToken: []}
      parameters:
        - $ref: '#/components/parameters/CustomerToken'
        - {name: campaign, in: query, schema: {type: string}, description: 'The campaign name or ID. Required unless specified in the body.'}
        - {name: join_once, in: query, schema: {type: boolean}, description: 'Has no effect.'}
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublicationCreate'}
            example: {campaign: newsletter, customer: {source_id: customer-42}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Publication'}
              example: {id: pub_…, object: publication, created_at: '2026-12-29T09:00:00.000Z', customer_id: cust_…, source_id: null, channel: API,
                metadata: {}, result: SUCCESS, customer: {id: cust_…, source_id: customer-42, object: customer, summary: null, loyalty: null, referrals: null},
                vouchers_id: [v_…], voucher: {id: v_…, code: '…', campaign: newsletter, type: DISCOUNT_VOUCHER, discount: {type: PERCENT, percent_off: 10},
                active: true, metadata: {}, is_referral_code: false, created_at: '2026-12-29T09:00:00.000Z', object: voucher}}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/customers:
    post:
      operationId: publicCustomer
      tags: [Browser API]
      summary: Update the customer's profile
      description: 'Updates the customer in the token. Identifying fields can be sent but not changed. Requires `update_customer` in the project''s `public_keys.allow`.'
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
            example: {source_id: customer-42, birthdate: '1990-05-17'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
              example: {id: cust_…, source_id: customer-42, birthdate: '1990-05-17', address: {}, metadata: {}, loyalty: {points: 0, referred_customers: 0,
                campaigns: {}}, referrals: {total: 0, campaigns: []}, assets: {cockpit_url: ''}, created_at: '2026-12-29T09:00:00.000Z', object: customer}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/events:
    post:
      operationId: publicTrack
      tags: [Browser API]
      summary: Track a custom event
      description: 'Records the event for the customer in the token. Requires `track` in the project''s `public_keys.allow`.'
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
            example: {event: review, customer: {source_id: customer-42}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustomEventAnswer'}
              example: {object: event, type: review, id: ev_…, customer: {id: cust_…, source_id: customer-42, object: customer}, referral: null, loyalty: null,
                metadata: {}}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/consents:
    get:
      operationId: publicConsents
      tags: [Browser API]
      summary: List consents
      description: 'Same as `GET /v1/consents`.'
      security:
        - {clientId: [], clientToken: []}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Consents'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/customers/{customerId}/consents:
    put:
      operationId: publicUpdateConsents
      tags: [Browser API]
      summary: Update a customer's consents
      description: 'Applies to the customer in the token. Requires `update_customer` in the project''s `public_keys.allow`.'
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
            example: {letters: true}
      responses:
        '204': {description: 'The consents were saved.'}
        default: {$ref: '#/components/responses/Error'}
  /client/v1/vouchers:
    get:
      operationId: publicVouchers
      tags: [Browser API]
      summary: List the customer's vouchers
      description: The customer token identifies the customer.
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
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VoucherList'}
        default: {$ref: '#/components/responses/Error'}
  /readyz:
    get:
      operationId: isReady
      tags: [Health]
      summary: Check readiness
      description: 'A health check for load balancers. Requires no authentication, and responds even when the server is shedding load. *Scrip extension.*'
      security: []
      responses:
        '200':
          description: The node is ready.
          content:
            text/plain: {schema: {type: string}}
        '503':
          description: The node is not ready. Use another node.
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
      description: 'The request was rejected or failed. `outcome` indicates whether it may have taken effect.'
      headers:
        X-Request-Id: {schema: {type: string}}
        Retry-After: {schema: {type: integer}, description: 'On a 429, 503 or 504 response, the number of seconds to wait before retrying.'}
        X-Rate-Limit-Retry: {schema: {type: integer}, description: 'On a 429 response, the earliest time to retry, in Unix seconds.'}
        Link: {schema: {type: string}, description: 'A link to the documentation for the error key.'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  headers:
    DataAge: {schema: {type: integer, minimum: 0}, description: 'The estimated age of the data in milliseconds. Present only if `consistency=stale` took effect.'}
  parameters:
    CustomerToken: {name: X-Customer-Token, in: header, schema: {type: string}, description: 'Identifies the customer. Create a token with `POST /v1/customers/{customerId}/token`.'}
    ProductId: {name: productId, in: path, required: true, description: 'The ID or source ID of the product.', schema: {type: string}}
    SkuId: {name: skuId, in: path, required: true, description: 'The ID or source ID of the SKU.', schema: {type: string}}
    ProductCollectionId: {name: productCollectionId, in: path, required: true, description: 'The ID or name of the collection.', schema: {type: string}}
    SegmentId: {name: segmentId, in: path, required: true, description: 'The ID or name of the segment.', schema: {type: string}}
    CategoryId: {name: categoryId, in: path, required: true, description: 'The ID or name of the category.', schema: {type: string}}
    ProjectId: {name: projectId, in: path, required: true, description: 'The ID of a project that you can access.', schema: {type: string}}
    UserId: {name: userId, in: path, required: true, description: 'The ID or email address of a user.', schema: {type: string}}
    StackingRulesId: {name: stackingRulesId, in: path, required: true, schema: {type: string}}
    MetadataSchemaId: {name: metadataSchemaId, in: path, required: true, description: 'The schema ID, or a resource type such as `voucher`.', schema: {type: string}}
    Code: {name: code, in: path, required: true, schema: {type: string}, description: 'A voucher code or ID. If both match, the code takes precedence.'}
    CampaignId: {name: campaignId, in: path, required: true, schema: {type: string}, description: 'The ID or name of a campaign.'}
    AskedId: {name: requestId, in: path, required: true, schema: {type: string}, description: 'The ID of an approval request.'}
    RedemptionId: {name: redemptionId, in: path, required: true, schema: {type: string}}
    CustomerId: {name: customerId, in: path, required: true, schema: {type: string}, description: 'The ID or source ID of a customer.'}
    OrderId: {name: orderId, in: path, required: true, schema: {type: string}, description: 'The ID or source ID of an order.'}
    AsyncActionId: {name: asyncActionId, in: path, required: true, schema: {type: string}}
    PromotionTierId: {name: promotionTierId, in: path, required: true, schema: {type: string}, description: 'The ID of a promotion tier.'}
    ReferralCode: {name: memberId, in: path, required: true, schema: {type: string}, description: 'The code or ID of a referral code.'}
    HolderId: {name: holderId, in: path, required: true, schema: {type: string}, description: 'The ID of a referee, from the list of holders.'}
    MemberId: {name: memberId, in: path, required: true, schema: {type: string}, description: 'The code or ID of a loyalty card.'}
    PendingPointsId: {name: pendingPointsId, in: path, required: true, schema: {type: string}, description: 'The ID of a pending points entry.'}
    EarningRuleId: {name: earningRuleId, in: path, required: true, schema: {type: string}, description: 'The ID of an earning rule.'}
    RewardId: {name: rewardId, in: path, required: true, schema: {type: string}, description: 'The ID of a reward.'}
    StackId: {name: stackId, in: path, required: true, schema: {type: string}, description: 'The ID of a promotion stack.'}
    IsAvailable: {name: is_available, in: query, schema: {type: boolean}, description: 'Filters by whether a tier is enabled and within its validity dates.'}
    RuleId: {name: ruleId, in: path, required: true, schema: {type: string}, description: 'The ID of a validation rule.'}
    AssignmentId: {name: assignmentId, in: path, required: true, schema: {type: string}}
    KeyId: {name: keyId, in: path, required: true, schema: {type: string}}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      schema: {type: string, minLength: 1, maxLength: 255}
      description: |
        Makes retries safe. Repeating a request with the same key returns the original outcome for at least 24 hours.
        Reusing the key for a different request returns 409, and retrying a redemption that has been rolled back returns
        `already_rolled_back`.

        A replayed response has the original IDs, dates, result, order and amounts, and the voucher's original `active`,
        usage count and balance. The voucher's metadata, dates, category, additional information and owner, and the
        customer's profile, have their current values.
    Consistency: {name: consistency, in: query, schema: {type: string, enum: [strong, stale], default: strong}, description: 'With `stale`, a cluster node responds from its local state without contacting other nodes, even if there is no leader. The `X-Data-Age` header gives the estimated age of the data in milliseconds.'}
    ValidationConsistency: {name: consistency, in: query, schema: {type: string, default: strong}, description: 'With `stale`, a validation without a `session` uses the local state of the node, even without a quorum, and `X-Data-Age` gives its estimated age in milliseconds. Checking a PIN still needs a quorum. The result is strongly consistent, and has no such header, with a `session`, with any other value, or if the node has not caught up since it started.'}
    Prefer: {name: Prefer, in: header, schema: {type: string}, description: '`return=minimal` limits the response to IDs, code, result, status, amounts and key.'}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 10}}
    Page: {name: page, in: query, schema: {type: integer, minimum: 1, default: 1}, description: 'The page number, with no depth limit. Pages past the end are empty.'}
    Cursor: {name: cursor, in: query, schema: {type: string}, description: 'The `next_cursor` value from the previous page.'}
    Order: {name: order, in: query, schema: {type: string, default: '-created_at'}, description: 'The field to sort by. Prefix it with `-` for descending order. `created_at` works for lists of any size. Catalog lists, and other lists of up to 5,000 objects, can also be sorted by `updated_at`, `id` and, where present, `name`, `code`, `voucher_code`, `tracking_id`, `customer_id`, `source_id`, `email`, `type` or `category`. Longer lists fail with `query_too_large`. Campaigns also sort by `start_date` and `expiration_date`. For products and campaigns, `relevance` puts the exact matches of `search` first.'}
    Filters:
      name: filters
      in: query
      schema: {type: string}
      description: 'Field conditions, as JSON (`{"code": {"conditions": {"$starts_with": ["A"]}}}`) or in bracket notation (`filters[code][conditions][$starts_with][0]=A`). Set `junction` to `or` to match any condition. Unknown fields and operators are rejected.'
    Search: {name: search, in: query, schema: {type: string}, description: 'Case-insensitive substring search in codes, names, addresses and metadata.'}
    StartingAfter: {name: starting_after, in: query, schema: {type: string, format: date-time}, description: 'An exclusive bound. The page is extended to include every object from its last millisecond.'}
    StartingAfterId: {name: starting_after_id, in: query, schema: {type: string}}
    CampaignFilter: {name: campaign, in: query, schema: {type: string}}
    CampaignIdFilter: {name: campaign_id, in: query, schema: {type: string}, description: 'Alias of `campaign`.'}
    CustomerFilter: {name: customer, in: query, schema: {type: string}, description: 'The ID or source ID of a customer. `customer_id` is an alias.'}
    HolderFilter: {name: holder_id, in: query, schema: {type: string}}
    CodeFilter: {name: code, in: query, schema: {type: string}}
    CategoryFilter: {name: category, in: query, schema: {type: string}}
    VoucherFilter: {name: voucher, in: query, schema: {type: string}, description: 'A voucher code.'}
    OrderFilter: {name: order_id, in: query, schema: {type: string}, description: 'The ID or source ID of an order.'}
    ResultFilter: {name: result, in: query, schema: {type: string, enum: [SUCCESS, FAILURE]}}
    StatusFilter: {name: status, in: query, schema: {type: string, enum: [SUCCEEDED, FAILED, ROLLED_BACK]}, description: '*Scrip extension.*'}
    CampaignStatusFilter: {name: campaign_status, in: query, schema: {type: string, enum: [DONE, IN_PROGRESS, FAILED, DRAFT, MODIFYING]}}
    VoucherTypeFilter: {name: voucher_type, in: query, schema: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}}
    TypeFilter: {name: type, in: query, schema: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}}
    ReferralFilter: {name: is_referral_code, in: query, schema: {type: boolean}}
    ActiveFilter: {name: active, in: query, schema: {type: boolean}}
    RelatedTypeFilter: {name: related_object_type, in: query, schema: {type: string}}
    RelatedIdFilter: {name: related_object_id, in: query, schema: {type: string}}
    CampaignTypeFilter: {name: campaign_type, in: query, schema: {type: string, enum: [DISCOUNT_COUPONS, GIFT_VOUCHERS, LOYALTY_PROGRAM, PROMOTION, REFERRAL_PROGRAM]}}
    EmailFilter: {name: email, in: query, schema: {type: string}, description: 'Only return the customer identified by this email address.'}
    CityFilter: {name: city, in: query, schema: {type: string}, description: 'Only return customers in this city.'}
    ExportId: {name: exportId, in: path, required: true, schema: {type: string}}
    ForSpreadsheet: {name: for, in: query, schema: {type: string, enum: [programs, spreadsheet]}, description: '`spreadsheet` adds a leading apostrophe to CSV text that a spreadsheet would evaluate or alter, such as `=1+1` or `000123`. Imports remove the apostrophe. Plain numbers are unaffected. *Scrip extension.*'}
    ExportToken: {name: token, in: query, schema: {type: string}, description: 'The token from `result.url`. Valid for one hour.'}
    Range: {name: Range, in: header, schema: {type: string}, description: 'A single byte range, such as `bytes=1000-`.'}
    NotDry: {name: dry, in: query, schema: {type: boolean}, description: '`true` is rejected with `not_supported`. This applies to every write that has no dry run. *Scrip extension.*'}
    NameFilter: {name: name, in: query, schema: {type: string}}
    CreatedAfter: {name: 'created_at[after]', in: query, schema: {type: string, format: date-time}, description: 'The lower bound, inclusive. A date without a time means the start of that day in the project''s time zone.'}
    CreatedBefore: {name: 'created_at[before]', in: query, schema: {type: string, format: date-time}}
    UpdatedAfter: {name: 'updated_at[after]', in: query, schema: {type: string, format: date-time}, description: 'The lower bound, inclusive. Rejected for objects without `updated_at`.'}
    UpdatedBefore: {name: 'updated_at[before]', in: query, schema: {type: string, format: date-time}}
    StartDate: {name: start_date, in: query, schema: {type: string}, description: 'Only return objects created at or after this timestamp or date.'}
    EndDate: {name: end_date, in: query, schema: {type: string}, description: 'Only return objects created before this timestamp or date.'}
    ErrorKeyFilter: {name: key, in: query, schema: {type: string}, description: 'The error key that was returned.'}
    LastEventId: {name: Last-Event-ID, in: header, schema: {type: string}}
    VouchersCount: {name: vouchers_count, in: query, schema: {type: integer, minimum: 1, default: 1}}
    ForceBalances: {name: force, in: query, schema: {type: boolean}, description: 'Required if gift card balances would be lost, or a product sells the campaign''s cards. Otherwise the request fails with `voucher_in_use`. Deletion is always permanent.'}
    Force: {name: force, in: query, schema: {type: boolean}, description: 'Accepted for SDK compatibility. Deletion is always permanent.'}
    Reason: {name: reason, in: query, schema: {type: string}}
    NoAmount: {name: amount, in: query, schema: {type: integer}, description: 'Rejected, to prevent an accidental full refund. Send `amount` in the body instead.'}
    TrackingId: {name: tracking_id, in: query, schema: {type: string}}
    Dry: {name: dry, in: query, schema: {type: boolean}, description: 'Returns the result without applying it. *Scrip extension.*'}
    ImportDry: {name: dry, in: query, schema: {type: boolean}, description: 'Returns a preview of how the file would be interpreted and imported, without creating anything. *Scrip extension.*'}
    ImportFrom: {name: from, in: query, schema: {type: string}, description: 'The system that exported the file, if it cannot be detected from the header. *Scrip extension.*'}
    ImportAmounts: {name: amounts, in: query, schema: {type: string, enum: [major, minor]}, description: 'The unit of all amounts in the file: `major` (12.50) or `minor` (1250). *Scrip extension.*'}
    ImportDates: {name: dates, in: query, schema: {type: string, enum: [dmy, mdy, ymd]}, description: 'The order of day, month and year in numeric dates. *Scrip extension.*'}
    ImportDrop: {name: drop, in: query, schema: {type: string}, description: 'Comma-separated columns to ignore. The codes are imported without them. *Scrip extension.*'}
    ImportAnswers: {name: answers, in: query, schema: {type: string}, description: 'Hyphen-separated answers to import questions. Each is a question ID followed by the letters of the choices, as in `4821b-0937a`. Answers are saved in the project. JSON imports have no questions. *Scrip extension.*'}
    ImportMap: {name: map, in: query, explode: true, schema: {type: array, items: {type: string}}, description: 'Overrides a row of the dry run''s `mapping`, and can be repeated, up to 4,096 bytes in total. Examples: `pct=percent_off`, `Type[fixed]=amount_off`, `@limit=once`. An import saves its mapping for files with the same columns. Not supported for JSON. *Scrip extension.*'}
    ImportFix: {name: fix, in: query, explode: true, schema: {type: array, maxItems: 200, items: {type: string}}, description: 'Corrects one row, and can be repeated. Specify a code or line, a colon, and `on`, `off`, `skip`, `free_shipping`, `undo` or `column=value`. Examples: `FIVER:minimum_order_amount=20`, `line 7:skip`. *Scrip extension.*'}
    ImportKeepFreeShipping: {name: keep_free_shipping, in: query, schema: {type: boolean}, description: 'Keeps the free shipping of WooCommerce and PrestaShop codes that also have a discount. They join a campaign of their own, which an automatic promotion follows, so it cannot be combined with a target campaign. *Scrip extension.*'}
    ImportKeepSaleExclusion: {name: keep_sale_exclusion, in: query, schema: {type: boolean}, description: 'Keeps the exclusion of sale items in WooCommerce codes. It covers only the sale prices that Scrip sets.'}
    ImportSkip: {name: skip, in: query, schema: {type: string}, description: 'Comma-separated columns. Codes that would lose a condition from one of these columns are skipped. *Scrip extension.*'}
    Now: {name: now, in: query, schema: {type: string, format: date-time}, description: 'The time to simulate, for requests without side effects. Same as `now` in the body. *Scrip extension.*'}
  schemas:
    Error:
      description: 'The body of every error response. Also included in validations with `valid: false`.'
      type: object
      required: [code, key, message, outcome]
      properties:
        code: {type: integer, description: 'The HTTP status.'}
        key: {type: string, description: 'A stable, machine-readable error key. See `docs/errors`.'}
        message: {type: string, description: 'A human-readable message, which can change between versions.'}
        details: {type: string, description: 'Details about this occurrence of the error.'}
        keyed_details: {$ref: '#/components/schemas/KeyedMessage'}
        request_id: {type: string, description: 'The `X-Request-Id` of the response.'}
        resource_id: {type: string, description: 'Identifies the affected resource, together with `resource_type`.'}
        resource_type: {type: string, description: 'The type of the object in `resource_id`.'}
        outcome: {type: string, enum: [not_done, unknown], description: '`not_done`: the request had no effect and never will. `unknown`: it may have succeeded, so retry with the same idempotency key.'}
        field: {type: string, description: 'The path of the invalid request field.'}
        limit_scope: {$ref: '#/components/schemas/LimitScope'}
        limit_period: {$ref: '#/components/schemas/LimitPeriod'}
        limit_measure: {type: string, enum: [redemptions, discount_amount, gift_amount, order_amount, units, customers, duration_in_months], description: 'The quantity that the limit measures. Omitted for usage limits.'}
        validation_rule_id: {type: string, description: 'The ID of the validation rule that failed. *Scrip extension.*'}
        rule_key: {type: string, description: 'The key of the failed condition within the validation rule. *Scrip extension.*'}
        shopper_message: {type: string, description: 'A customer-facing explanation of the decline, localized by `Accept-Language`. Omitted if the request lacks that header. *Scrip extension.*'}
        lacks: {$ref: '#/components/schemas/Lacks'}
    LimitScope:
      description: 'The scope of the limit that was reached: a code, a customer''s uses of a code or campaign, a campaign, an identifier value, or a customer''s open sessions. *Scrip extension.*'
      type: string
      enum: [per_code, per_customer_per_code, per_customer_per_campaign, per_campaign, per_identifier, per_branch, sessions_per_customer]
    LimitPeriod:
      description: 'The calendar period after which a limit resets, in the campaign''s time zone. Weeks start on Monday. If omitted, the limit never resets. *Scrip extension.*'
      type: string
      enum: [day, week, month]
    Redeemable:
      description: A voucher code, or the ID of a promotion tier or stack, to redeem. Responses expand a stack into its tiers.
      type: object
      required: [id, object]
      properties:
        object: {type: string, enum: [voucher, promotion_tier, promotion_stack], description: 'The type of offer. Gift and loyalty cards are vouchers.'}
        id: {type: string, minLength: 1, maxLength: 1024, description: 'The code, or the ID of a promotion tier or stack.'}
        gift: {$ref: '#/components/schemas/GiftUse'}
        reward: {$ref: '#/components/schemas/RewardUse'}
        pin: {type: string, description: 'The card''s PIN, if it has one. *Scrip extension.*'}
        scanned: {type: boolean, description: 'Whether the card was scanned. Scanned cards need no PIN unless the campaign always requires one. Not available to public keys. *Scrip extension.*'}
        given: {$ref: '#/components/schemas/Given', description: 'With `sold`, the discount that was granted. For gift cards and points, use `gift.credits`. *Scrip extension.*'}
    ShownKey:
      description: 'The `Idempotency-Key` header or batch item `idempotency_key`, echoed only in the response to the `POST` that sent it, because the server stores only a hash. Omitted if the key was derived from another body field. *Scrip extension.*'
      type: string
    GiftUse:
      description: 'The amount to charge to a gift card. If `credits` is omitted, the card pays as much of the order as its balance allows.'
      type: object
      properties:
        credits: {type: integer, minimum: 0, description: 'The amount to charge, in minor units.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'Must match the card''s currency. *Scrip extension.*'}
    RewardUse:
      description: A reward to buy with loyalty points, or a number of points to spend. Does not change the order amount.
      type: object
      properties:
        points: {type: integer, minimum: 0, description: 'The number of points to spend.'}
        id: {type: string, maxLength: 255, description: 'The ID of a reward.'}
    Order:
      description: 'The cart. Amounts are in minor units. Numeric strings and fractional line items are also accepted; see `docs/reference/voucherify.md`.'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The ID that Scrip assigned to the order.'}
        source_id: {type: string, maxLength: 255, description: 'Your order ID, unique in the project.'}
        status: {type: string, enum: [CREATED, PAID, CANCELED, FULFILLED], description: 'The payment and fulfillment status of the order.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An ISO 4217 code. Defaults to the currency of the stored order, or else the project''s. *Scrip extension.*'}
        amount: {type: integer, minimum: 0, description: 'The amount before discounts and gift cards. For an existing order, the exact remaining amount is also accepted.'}
        initial_amount: {type: integer, minimum: 0, description: 'Calculated by Scrip. Accepted so that you can send a response back.'}
        discount_amount: {type: integer, minimum: 0, description: 'Calculated by Scrip. Accepted so that you can send a response back.'}
        items: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/OrderItem'}, description: 'The line items. Together with order and request metadata, they are limited to 256 KiB, as is the request body.'}
        metadata: {type: object, description: 'Your own key-value data.'}
    OrderItem:
      description: 'A line item. `price` is the unit price and `amount` the line total.'
      type: object
      properties:
        source_id: {type: string, maxLength: 255, description: 'Your ID for the product or SKU.'}
        product_id: {type: string, maxLength: 255, description: 'The product, by its ID or your source ID.'}
        sku_id: {type: string, maxLength: 255, description: 'The SKU, by its ID or your source ID.'}
        related_object: {type: string, enum: [product, sku], description: 'Whether `source_id` identifies a product or a SKU.'}
        quantity: {type: number, minimum: 0, description: 'The number of units. Defaults to 1. A measured line has up to three decimals, and at most 1,000,000.'}
        measured: {type: boolean, description: 'The quantity is a weight, length or volume. A quantity with a fraction implies it. The line counts as one item, takes no part in multibuys, and can be returned in part. *Scrip extension.*'}
        initial_quantity: {type: integer, minimum: 0, description: 'Calculated by Scrip. Accepted so that you can send a response back.'}
        discount_quantity: {type: integer, minimum: 0, description: 'Calculated by Scrip. Accepted so that you can send a response back.'}
        price: {type: integer, description: 'The unit price in minor units. Defaults to the price of the SKU or product. Negative on a line that lowers the total, such as a returned deposit.'}
        amount: {type: integer, description: 'The line total before discounts. Defaults to `price` times `quantity`, rounded half up.'}
        initial_amount: {type: integer, description: 'Calculated by Scrip. Accepted so that you can send a response back.'}
        discount_amount: {type: integer, minimum: 0, description: 'Calculated by Scrip. Accepted so that you can send a response back.'}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
        returned_quantity: {type: number, minimum: 0, description: 'The number of units in `quantity` that were returned. In an order change, a line with this field represents only the remaining units. *Scrip extension.*'}
        exclusive_tax_amount: {type: integer, minimum: 0, description: 'The tax of the whole line, if charged on top of its price. The order''s `amount` must include it. Returns refund it with the line. *Scrip extension.*'}
        metadata: {type: object, description: 'Your own key-value data.'}
    ItemProduct:
      description: The product or SKU of a line item at the time of purchase.
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The ID of the product or SKU.'}
        source_id: {type: string, maxLength: 255, description: 'Your ID for the product or SKU.'}
        name: {type: string, description: 'The display name.'}
        sku: {type: string, description: 'The name of the SKU.'}
        price: {type: integer, minimum: 0, description: 'The unit price in minor units.'}
        override: {type: boolean, description: 'Accepted for compatibility. It does not update the stored product.'}
        metadata: {type: object, description: 'Your own key-value data.'}
    CustomerRequest:
      description: 'A customer to look up or create. Matched by `id`, then by `source_id`, email address or phone number, and created if there is no match. Profile fields that you send overwrite the stored values.'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The ID that Scrip assigned to the customer.'}
        source_id: {type: string, maxLength: 255, description: 'Your identifier for the customer. Integers are converted to strings.'}
        name: {type: string, description: 'The customer''s full name.'}
        description: {type: string, description: 'A free-text description.'}
        email: {type: string, description: 'The customer''s email address.'}
        phone: {type: string, description: 'Identifies the customer if it starts with `+` or `00` and a country code.'}
        birthdate: {type: string, description: 'The date of birth, as `YYYY-MM-DD`.'}
        birthday: {type: string, description: 'An alternative to `birthdate`.'}
        address: {$ref: '#/components/schemas/Address'}
        metadata: {type: object, description: 'Your own key-value data.'}
    Address:
      description: A postal address.
      type: object
      properties:
        city: {type: string, description: 'The city or town.'}
        country: {type: string, description: 'The country.'}
        line_1: {type: string, description: 'The street and number.'}
        line_2: {type: string, description: 'The apartment, suite or building.'}
        postal_code: {type: string, description: 'The postal or ZIP code.'}
        state: {type: string, description: 'The state or region.'}
    Options:
      description: Options that control the response.
      type: object
      properties:
        expand: {type: array, items: {type: string, enum: [order, redeemable, redemption, category, validation_rules]}, description: '`order` adds the priced order with its lines and offers to a minimal response. The other values have no effect.'}
        application_mode: {type: string, enum: [ALL, PARTIAL], description: 'Overrides the project''s `redeemables_application_mode`. With `ALL`, one declined redeemable fails the request. With `PARTIAL`, it is left out. *Scrip extension.*'}
        automatic_promotions: {type: boolean, description: 'Selects the best promotions of `automatic` campaigns for the order, and makes `redeemables` optional. The response shows the lines once, in `order`. *Scrip extension.*'}
        in_store: {type: boolean, description: 'With `automatic_promotions`, selects only from `in_store` campaigns. A caller with a store always does. *Scrip extension.*'}
        unavailable_gifts: {type: array, maxItems: 100, items: {type: string, maxLength: 255}, description: 'Products and SKUs, by ID or source ID, that automatic promotions must not add. The next best offer applies instead. *Scrip extension.*'}
        near_misses: {type: boolean, description: 'With `automatic_promotions`, a validation lists the promotions that a larger order would get. *Scrip extension.*'}
    Session:
      description: 'A reservation. A validation creates it, and a redemption with the same `key` consumes it. Validating again with that key replaces the reservation.'
      type: object
      properties:
        key: {type: string, maxLength: 255, description: 'Your identifier for the reservation. Generated if omitted.'}
        type: {type: string, enum: [LOCK], description: '`LOCK` reserves the codes for this checkout.'}
        ttl: {type: integer, minimum: 0, description: 'The lifetime, in `ttl_unit`, capped at the `session_ttl_max` of the campaign or project. If 0 or omitted, the campaign''s default applies.'}
        ttl_unit: {type: string, enum: [DAYS, HOURS, MINUTES, SECONDS, MILLISECONDS, MICROSECONDS, NANOSECONDS], description: 'The unit of `ttl`.'}
        paying: {type: boolean, description: 'Marks payment as in progress, so the customer''s other carts cannot take over the reservation. *Scrip extension.*'}
        multi_capture: {type: boolean, description: 'Reserves gift cards for `ttl` (default 7 days, at most 30), regardless of the campaign''s maximum. Each redemption with the key captures a part, and the rest stays reserved. Requires `order.source_id`. Not allowed for public keys. *Scrip extension.*'}
    SessionGranted:
      description: A granted reservation and its lifetime.
      type: object
      required: [key, ttl, ttl_unit, type]
      properties:
        key: {type: string, description: 'Send this as `session.key` to renew or redeem the reservation.'}
        type: {type: string, const: LOCK, description: '`LOCK` reserves the codes for this checkout.'}
        ttl: {type: integer, description: 'The lifetime of the reservation, in `ttl_unit`.'}
        ttl_unit: {type: string, enum: [DAYS, HOURS, MINUTES, SECONDS, MILLISECONDS, MICROSECONDS, NANOSECONDS], description: 'The unit of `ttl`.'}
        expires_at: {type: string, format: date-time, description: 'When the reservation expires. *Scrip extension.*'}
    RedeemRequest:
      description: 'Request body of `POST /v1/redemptions`, `POST /v1/validations` and `POST /v1/explain`, and of the legacy endpoints that take the code in the path.'
      type: object
      properties:
        redeemables: {type: array, minItems: 1, maxItems: 658, items: {$ref: '#/components/schemas/Redeemable'}, description: 'Up to 30. An offline sale can have 628 promotion tiers and 30 codes, or omit the field.'}
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        tracking_id: {type: string, description: 'Your own reference for the request or visitor.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        options: {$ref: '#/components/schemas/Options'}
        gift: {$ref: '#/components/schemas/GiftUse', description: 'Used by endpoints that take the code in the path.'}
        reward: {$ref: '#/components/schemas/RewardUse', description: 'Used by endpoints that take the code in the path.'}
        pin: {type: string, description: 'Used by endpoints that take the code in the path.'}
        scanned: {type: boolean, description: 'Used by endpoints that take the code in the path.'}
        idempotency_key: {type: string, description: 'The idempotency key of a batch item. Ignored elsewhere; use the header instead.'}
        session: {$ref: '#/components/schemas/Session'}
        identifiers: {$ref: '#/components/schemas/Identifiers'}
        dry: {type: boolean, description: 'Returns the result without applying it. *Scrip extension.*'}
        past: {type: boolean, description: 'Records a pre-migration redemption, which counts toward the customer''s history but consumes nothing else. Give the discount in `order.discount_amount`, or a card payment in `gift.credits` or `reward.points`. Rejected in validations and explanations. *Scrip extension.*'}
        created_at: {type: string, format: date-time, description: 'When the redemption occurred. Ignored without `past` or `sold`. *Scrip extension.*'}
        now: {type: string, format: date-time, description: 'The time to simulate, for requests without side effects. Defaults to now. *Scrip extension.*'}
        expected_total: {type: integer, minimum: 0, description: 'The `order.total_amount` that you have authorized. If the redemption has another total, it fails with `outdated_copy` and changes nothing. Validations ignore it. *Scrip extension.*'}
        sold: {type: boolean, description: 'Reports a completed sale, with its `quote` or the amount granted for each redeemable. Declined redeemables are returned in `beyond_limit`. Requires `order.source_id` and the `sold` scope. *Scrip extension.*'}
        quote: {anyOf: [{$ref: '#/components/schemas/OrderCalculated'}, {$ref: '#/components/schemas/OrderMinimal'}], description: 'With `sold`, the unchanged `order` of the validation that the customer has paid for. Send it with that validation''s request, which needs `automatic_promotions`. A minimal response must expand the order. The sale is recorded as quoted, even if its offers have changed. *Scrip extension.*'}
        quote_token: {type: string, maxLength: 1048576, description: 'Records the payment of the validation that returned it, at its price. It replaces the cart: `order` can have only `source_id`, `status` and `metadata`. The response is minimal unless `options.expand` is set. Requires permission to write orders. *Scrip extension.*'}
    Identifiers:
      description: 'The values by which `per_identifier` limits are counted, such as `{"device": "a81f"}`. Empty values are ignored. *Scrip extension.*'
      type: object
      maxProperties: 8
      propertyNames: {type: string, minLength: 1, maxLength: 64}
      additionalProperties: {type: [string, 'null'], maxLength: 255}
    RollbackRequest:
      description: 'Parameters of a rollback. For SDK compatibility, `reason` and `tracking_id` are also accepted in the query.'
      type: object
      properties:
        reason: {type: string, description: 'A free-text reason, stored with the operation.'}
        tracking_id: {type: string, description: 'Your own reference for the request or visitor.'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        order: {$ref: '#/components/schemas/Order'}
        metadata: {type: object, description: 'Your own key-value data.'}
        amount: {type: integer, minimum: 0, description: 'The amount to refund to a gift card or loyalty card, in minor units or points. Defaults to the remaining amount. *Scrip extension.*'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'Must match the card''s currency. *Scrip extension.*'}
    Redemption:
      description: 'One use of a voucher. Fields that strict clients require are `null` when they have no value.'
      type: object
      required: [channel, customer, customer_id, date, id, metadata, object, order, redemption, related_object_id, related_object_type, result, status, tracking_id]
      properties:
        id: {type: string, description: 'The ID of the redemption, for returns and rollbacks.'}
        object: {type: string, const: redemption, description: 'The type of this object.'}
        date: {type: string, format: date-time, description: 'When it was recorded.'}
        customer_id: {type: [string, 'null'], description: 'The ID of the customer, if known.'}
        tracking_id: {type: [string, 'null'], description: 'Your own reference for the request or visitor.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        amount: {type: integer, description: 'The amount charged to a gift card in minor units, or to a loyalty card in points. Omitted for discounts, which are reported in `order`.'}
        redemption: {type: [string, 'null'], description: 'The ID of the parent redemption.'}
        result: {type: string, enum: [SUCCESS, FAILURE], description: 'Whether the operation succeeded.'}
        status: {type: string, enum: [SUCCEEDED, FAILED, ROLLED_BACK], description: 'The current state of the redemption.'}
        failure_code: {type: string, description: 'The error key of a declined redemption.'}
        failure_message: {type: string, description: 'The error message of a declined redemption.'}
        order: {oneOf: [{$ref: '#/components/schemas/OrderCalculated'}, {type: 'null'}], description: 'The order with its amounts, if there is one.'}
        channel: {$ref: '#/components/schemas/Channel'}
        customer: {oneOf: [{$ref: '#/components/schemas/SimpleCustomer'}, {type: 'null'}], description: 'The customer, if known.'}
        related_object_type: {type: string, enum: [voucher, promotion_tier, redemption], description: '`redemption` for a parent redemption.'}
        related_object_id: {type: string, description: 'The ID of the redeemed voucher, promotion tier or parent redemption.'}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        reward: {$ref: '#/components/schemas/RedeemedReward', description: 'The reward that the points were spent on.'}
        voucher: {$ref: '#/components/schemas/Voucher'}
        promotion_tier: {$ref: '#/components/schemas/PromotionTier', description: 'Set instead of the voucher for a promotion without a code.'}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean, description: 'Whether this is a replay of an earlier response with the same idempotency key. *Scrip extension.*'}
        dry: {type: boolean, description: 'Whether this is a dry run. Dry runs have no effect and no ID. *Scrip extension.*'}
        past: {type: boolean, description: 'Whether this is a pre-migration redemption, which consumed nothing in Scrip. *Scrip extension.*'}
        rolled_back_amount: {type: integer, description: 'The part of `amount` refunded by rollbacks. *Scrip extension.*'}
        returned_discount_amount: {type: integer, description: 'The amount by which returns have reduced a discount that is still in effect. *Scrip extension.*'}
        replaced_by: {type: string, description: 'The redemption that replaced this one when the order was changed. *Scrip extension.*'}
        branch_id: {type: string, description: 'The ID of the store where the operation took place. *Scrip extension.*'}
        till_id: {type: string, description: 'The ID of the register, if one made the request.'}
    Debt:
      type: object
      description: Value that a customer spent before the order or referral that earned it was reversed.
      required: [voucher_id, type, amount]
      properties:
        voucher_id: {type: string, description: 'The card that carries the debt, or the reward code that was used.'}
        type: {type: string, enum: [LOYALTY_CARD, GIFT_VOUCHER, DISCOUNT_VOUCHER], description: 'Whether the code is a discount, a gift card or a loyalty card.'}
        amount: {type: integer, description: 'The whole debt of the card in points or minor units. 1 for a discount code.'}
        currency: {type: string, description: 'The currency, for gift cards.'}
    GiftTaken:
      description: The amount that a redemption charged to a gift card, or that a rollback refunded.
      type: object
      required: [amount]
      properties:
        amount: {type: integer, description: 'The amount charged to the card, or returned to it by a rollback, in minor units.'}
    Channel:
      description: 'The caller, identified by an API key''s application ID or a user ID.'
      type: object
      required: [channel_id, channel_type]
      properties:
        channel_id: {type: string, description: 'Identifies the caller.'}
        channel_type: {type: string, const: API, description: 'How the request was made.'}
    SimpleCustomer:
      description: The customer of a redemption.
      type: object
      required: [id, object]
      properties:
        id: {type: string, description: 'The ID that Scrip assigned to the customer.'}
        source_id: {type: string, description: 'Your ID for the customer.'}
        name: {type: string, description: 'The customer''s full name.'}
        email: {type: string, description: 'The customer''s email address.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        object: {type: string, const: customer, description: 'The type of this object.'}
    RedeemResponse:
      description: 'The result of a redemption request. `redemptions` has one entry per code, in the order applied, and `order` reflects all of them.'
      type: object
      required: [redemptions]
      properties:
        redemptions: {type: array, items: {$ref: '#/components/schemas/Redemption'}, description: 'One redemption for each applied code or promotion.'}
        parent_redemption: {$ref: '#/components/schemas/Redemption', description: 'Groups the redemptions. Roll it back to reverse all of them. Omitted for a single code.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        inapplicable_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'Redeemables that were declined in `PARTIAL` mode.'}
        skipped_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'Redeemables that the stacking rules skipped.'}
        difference_due: {type: integer, description: 'After an order change, the amount to charge the customer. Negative for a refund. *Scrip extension.*'}
        credits_due: {type: integer, description: 'The equivalent of `difference_due` for gift cards, already applied to their balances. *Scrip extension.*'}
        rolled_back_due: {type: integer, description: 'The part of `difference_due` and `credits_due` caused by rollbacks since the customer paid. *Scrip extension.*'}
        refund_amount: {type: integer, minimum: 0, description: 'After the change of a paid order, the amount to refund through your payment provider: a negative `difference_due`, or zero. *Scrip extension.*'}
        repricing: {type: string, enum: [as_sold], description: 'Set in the preview of a change that is priced on the terms of its sale. *Scrip extension.*'}
        spent_card_amount: {type: integer, description: 'The amount already spent from sold gift cards that this change removes. `difference_due` includes it. *Scrip extension.*'}
        spent_of_cards: {type: integer, deprecated: true, description: 'Zero, because `difference_due` includes `spent_card_amount`. *Scrip extension.*'}
        beyond_limit: {type: array, items: {$ref: '#/components/schemas/BeyondLimit'}, description: 'With `sold`, the amounts that could not be redeemed. If nothing was redeemed, `redemptions` is empty, and `order` is omitted unless the report is stored as a sale. *Scrip extension.*'}
        paid: {type: boolean, description: 'Confirms that the order is marked as paid, as `order.status` asked. Needs permission to write orders. *Scrip extension.*'}
    LeftOut:
      description: Redeemables that were not applied, with the reason for each. Omitted when there are none.
      type: array
      items: {$ref: '#/components/schemas/RedeemableResult'}
    OrderCalculated:
      description: 'An order after discounts. `total_discount_amount = discount_amount + items_discount_amount`, and `total_amount = amount - total_discount_amount`, with a minimum of zero. The `applied` amounts are the share contributed by this request''s redeemable.'
      type: object
      required: [amount, customer_id, metadata, object, referrer_id, total_amount, total_applied_discount_amount, total_discount_amount]
      properties:
        id: {type: string, description: 'The ID that Scrip assigned to the order.'}
        source_id: {type: string, description: 'Your order ID, unique in the project.'}
        status: {type: string, description: 'The payment and fulfillment status of the order.'}
        currency: {type: string, description: 'The ISO 4217 currency of the amounts.'}
        amount: {type: integer, minimum: 0, description: 'The total before discounts and gift cards, including added free items.'}
        initial_amount: {type: integer, description: 'The amount before free items were added.'}
        discount_amount: {type: integer, description: 'All deductions from the order as a whole, including those of earlier requests.'}
        items_discount_amount: {type: integer, description: 'All deductions from individual line items, including those of earlier requests.'}
        total_discount_amount: {type: integer, minimum: 0, description: 'The sum of `discount_amount` and `items_discount_amount`.'}
        total_amount: {type: integer, minimum: 0, description: 'The amount to pay: `amount` less `total_discount_amount` and `returned_discount_amount`.'}
        applied_discount_amount: {type: integer, description: 'The part of `discount_amount` that this request deducted.'}
        items_applied_discount_amount: {type: integer, description: 'The part of `items_discount_amount` that this request deducted.'}
        total_applied_discount_amount: {type: integer, minimum: 0, description: 'Everything that this request deducted, including gift cards and points.'}
        returned_amount: {type: integer, description: 'The part of `total_amount` that was for returned items, included when you retrieve the order. Subtract it to get the cost of the remaining items. *Scrip extension.*'}
        returned_discount_amount: {type: integer, description: 'What discounts and cards had covered of the returned items. `total_discount_amount` excludes it. *Scrip extension.*'}
        version: {type: string, description: 'An opaque value that changes with the order''s goods and money, included when you retrieve the order. Send it as `order_version` in a return or change. *Scrip extension.*'}
        difference_due: {type: integer, description: 'What the customer owes for the edit, or is owed if negative. Included in the response to a write that changes a paid order. *Scrip extension.*'}
        paid_amount: {type: integer, minimum: 0, description: 'What the customer has paid through your payment provider, before refunds. Included when you retrieve a paid order. *Scrip extension.*'}
        refunded_amount: {type: integer, minimum: 0, description: 'The part of `paid_amount` that returns, changes, rollbacks and cancellations have refunded. *Scrip extension.*'}
        refund_amount: {type: integer, minimum: 0, description: 'The amount to refund through your payment provider. Included in the response to a write that cancels or changes a paid order. *Scrip extension.*'}
        spent_card_amount: {type: integer, description: 'The amount already spent from the sold gift cards that this takes back. `refund_amount` excludes it. *Scrip extension.*'}
        past: {type: boolean, description: 'Whether this is a pre-migration order. *Scrip extension.*'}
        items: {type: array, items: {$ref: '#/components/schemas/OrderItemCalculated'}, description: 'Your line items in order, followed by any free items.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        customer_id: {type: [string, 'null'], description: 'The ID of the customer, if known.'}
        customer: {$ref: '#/components/schemas/OrderCustomer', description: 'Included when you retrieve the order, and in validations with Voucherify defaults.'}
        referrer_id: {type: [string, 'null'], description: 'Always `null`. Present for compatibility.'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        updated_at: {type: string, format: date-time, description: 'When it was last changed.'}
        object: {type: string, const: order, description: 'The type of this object.'}
        redemptions: {type: object, additionalProperties: {$ref: '#/components/schemas/OrderRedemption'}, description: 'The stacked redemptions, keyed by ID.'}
        notice: {type: string, description: 'A warning that a card remains charged for a canceled order, or that saving the order did not change its codes. *Scrip extension.*'}
        applied_payment_amount: {type: integer, minimum: 1, description: 'The part of `total_applied_discount_amount` paid with gift cards and points, which does not reduce tax. Omitted if 0. *Scrip extension.*'}
        debts: {type: array, items: {$ref: '#/components/schemas/Debt'}, description: 'Debts for spent points and rewards that the request reverses, as of the response. Omitted when the object is read later. *Scrip extension.*'}
        offers: {type: array, items: {$ref: '#/components/schemas/AppliedOffer'}, description: 'With `automatic_promotions`: the promotions, codes and cards of this request, in order of application. *Scrip extension.*'}
    EarlierOrders:
      description: 'A customer''s pre-migration order totals.'
      type: object
      required: [count]
      properties:
        count: {type: integer, minimum: 0, maximum: 365000, description: 'The number of earlier orders.'}
        amount: {type: integer, minimum: 0, description: 'The total amount, in minor units.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'Must match the project''s currency.'}
    OrderCustomer:
      description: The customer of an order.
      type: object
      required: [id, object]
      properties:
        id: {type: string, description: 'The ID that Scrip assigned to the customer.'}
        object: {type: string, const: customer, description: 'The type of this object.'}
    OrderPut:
      description: Parameters for creating or updating an order. Omitted fields and metadata keys are unchanged. You can send back a retrieved order.
      allOf:
        - $ref: '#/components/schemas/Order'
        - type: object
          properties:
            customer: {$ref: '#/components/schemas/CustomerRequest'}
            updated_at: {type: string, format: date-time, description: 'The timestamp of the version that you retrieved. If the request would overwrite a later change, it fails with `outdated_copy`.'}
            created_at: {type: string, format: date-time, description: 'With `past`, when the order was placed. A value equal to the stored one marks the request as a retrieved copy. Other values are ignored.'}
            order_version: {type: string, maxLength: 255, description: 'The `version` of the order that you have read. If the order has changed since, the request fails with `outdated_copy`. *Scrip extension.*'}
            keep_codes: {type: boolean, description: 'With the status `CANCELED`, leaves the order''s codes and promotions used. Cards, points and cash are refunded regardless. *Scrip extension.*'}
            past: {type: boolean, description: 'Marks a pre-migration order, which counts toward the customer''s history but earns nothing. Can only be set at creation. *Scrip extension.*'}
    Receipt:
      description: 'An order''s money, without codes or customer data. `amount` less `returned_amount`, `discount_amount`, `goodwill_amount` and `card_amount` is `total_amount`, unless the order is reversed or canceled.'
      type: object
      required: [amount, card_amount, charges_amount, created_at, discount_amount, goodwill_amount, items, object, order_id, returned_amount, state, total_amount, version]
      properties:
        object: {type: string, const: receipt}
        order_id: {type: string}
        version: {type: string, description: 'Send it as `order_version`.'}
        state: {type: string, enum: [UNPAID, PAID, REVERSED, CANCELED], description: '`REVERSED` is a paid order that a rollback has undone.'}
        created_at: {type: string, format: date-time}
        branch_id: {type: string, description: 'The store of the sale.'}
        currency: {type: string}
        items: {type: array, items: {$ref: '#/components/schemas/OrderItemCalculated'}, description: 'The order''s lines, without metadata.'}
        amount: {type: integer, description: 'The price before discounts and returns.'}
        charges_amount: {type: integer, description: 'The part of `amount` that no line has, such as shipping. It can be negative.'}
        returned_amount: {type: integer, description: 'The price of the returned goods, before discounts.'}
        discount_amount: {type: integer, description: 'Discounts on the kept goods.'}
        goodwill_amount: {type: integer, description: 'Refunds without a return for the kept goods.'}
        card_amount: {type: integer, description: 'What gift cards and points pay for the kept goods.'}
        total_amount: {type: integer, description: 'The rest of the kept goods'' price. It is 0 for a reversed or canceled order, like the three fields before it.'}
        paid_amount: {type: integer, description: 'The cash that the customer has paid, if known.'}
        refunded_amount: {type: integer, description: 'The part of it that was refunded.'}
        refundable_amount: {type: integer, description: 'The part of it that can still be refunded.'}
    OrderCancellation:
      description: 'Request body of `POST /v1/orders/{orderId}/cancellation`.'
      type: object
      properties:
        order_version: {type: string, maxLength: 255, description: 'The `version` of the order that you have read. If the order has changed since, the request fails with `outdated_copy`.'}
    OrderChange:
      description: Changes to a redeemed order. Omitted fields are unchanged.
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order', description: 'The new items, amount and metadata.'}
        returned_items: {type: array, items: {$ref: '#/components/schemas/ReturnItem'}, description: 'Makes the change an exchange. The order keeps its other units, and `order.items` lists only the new items.'}
        redeemables: {type: array, maxItems: 658, items: {$ref: '#/components/schemas/Redeemable'}, description: 'The complete new list of codes: up to 30, and with `sold` also 628 promotion tiers. Omit it to keep the current codes, or send an empty list to remove them.'}
        difference_due: {type: integer, description: 'The expected `difference_due`. If the result differs, the change is not applied.'}
        order_version: {type: string, maxLength: 255, description: 'The `version` of the order that you have read. If the order has changed since, the request fails with `outdated_copy`.'}
        session: {$ref: '#/components/schemas/Session'}
        reason: {type: string, description: 'A free-text reason, stored with the operation.'}
        tracking_id: {type: string, maxLength: 255, description: 'Your own reference for the request or visitor.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        dry: {type: boolean, description: 'Returns the result without applying it.'}
        goodwill_reduction: {type: integer, minimum: 0, description: 'With `sold`: the order keeps its refunds without a return, less this amount. If absent, each leaves the order with its goods.'}
        sold: {type: boolean, description: 'Reports a change that the shop has already made. As in a redemption, each redeemable states the amount it now grants.'}
        options: {$ref: '#/components/schemas/ChangeOptions'}
    OrderList:
      description: A page of results.
      type: object
      required: [object, data_ref, orders, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: orders}
        orders: {type: array, items: {$ref: '#/components/schemas/OrderCalculated'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    CustomEvent:
      description: A customer action to track.
      type: object
      required: [customer, event]
      properties:
        event: {type: string, maxLength: 255}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        referral: {$ref: '#/components/schemas/EventReferral', description: 'The referral, if this event converts one.'}
        loyalty: {$ref: '#/components/schemas/EventLoyalty', description: 'The card that earns points for the event. Defaults to the customer''s card.'}
        metadata: {type: object}
    CustomEventAnswer:
      description: The recorded custom event.
      type: object
      required: [customer, id, loyalty, metadata, object, referral, type]
      properties:
        object: {type: string, const: event}
        type: {type: string, description: 'The name of the event.'}
        id: {type: string, description: '*Scrip extension.*'}
        customer: {$ref: '#/components/schemas/CustomEventPerson'}
        referral: {type: 'null'}
        loyalty: {type: 'null'}
        metadata: {type: object}
    PermanentDeletion:
      description: Confirmation that a customer was deleted.
      type: object
      required: [id, created_at, related_object_id, related_object, status, data_json, object]
      properties:
        id: {type: string}
        created_at: {type: string, format: date-time}
        related_object_id: {type: string, description: 'The ID of the deleted customer.'}
        related_object: {type: string, const: customer}
        status: {type: string, const: DONE}
        data_json: {$ref: '#/components/schemas/DeletedData'}
        object: {type: string, const: pernament_deletion}
    DeletedData:
      description: Counts of deleted records. Orders and events are retained, with a customer ID that no longer resolves.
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
      description: The consents that customers can give.
      type: object
      required: [groups, consents]
      properties:
        groups:
          type: object
          description: Always empty.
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
      description: A consent that a customer can give.
      type: object
      required: [id, name, description, category, created_at, object]
      properties:
        id: {type: string, description: 'The key in the customer''s metadata.'}
        name: {type: string}
        description: {type: string, description: 'Always empty.'}
        category: {type: string, description: 'Always empty.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: consent}
        display_name: {type: string, description: 'The customer-facing label, localized by `Accept-Language`.'}
    CustomEventPerson:
      description: The customer of an event.
      type: object
      required: [id, object]
      properties:
        id: {type: string}
        source_id: {type: string}
        object: {type: string, const: customer}
    OrderRedemption:
      description: A redemption of an order.
      type: object
      required: [date, related_object_id, related_object_type]
      properties:
        date: {type: string, format: date-time}
        rollback_id: {type: string}
        rollback_date: {type: string, format: date-time}
        related_object_type: {type: string}
        related_object_id: {type: string}
        stacked: {type: array, items: {type: string}, description: 'The child redemptions, one per code.'}
        rollback_stacked: {type: array, items: {type: string}, description: 'The rollbacks of the child redemptions.'}
    OfferShare:
      description: What one offer or card covers of a line item.
      type: object
      required: [amount, type]
      properties:
        type: {type: string, enum: [DISCOUNT, PAYMENT, UNREDEEMED, REFUND], description: '`PAYMENT` is a gift card or points. `UNREDEEMED` is your own discount or an over-limit amount, and `REFUND` the refunds without a return.'}
        redemption_id: {type: string, description: 'The redemption of the offer or card.'}
        campaign_id: {type: string, description: 'Its campaign, if it has one.'}
        amount: {type: integer, description: 'The share in minor units.'}

    OrderItemCalculated:
      description: 'A line item after discounts. `subtotal_amount` is `amount` minus the line''s discounts.'
      type: object
      required: [object]
      properties:
        source_id: {type: string, maxLength: 255, description: 'Your ID for the product or SKU.'}
        product_id: {type: string, maxLength: 255, description: 'The product, by its ID or your source ID.'}
        sku_id: {type: string, maxLength: 255, description: 'The SKU, by its ID or your source ID.'}
        related_object: {type: string, enum: [product, sku], description: 'Whether `source_id` identifies a product or a SKU.'}
        quantity: {type: number, minimum: 0, description: 'The number of units. Defaults to 1. A measured line has up to three decimals, and at most 1,000,000.'}
        measured: {type: boolean, description: 'The quantity is a weight, length or volume. A quantity with a fraction implies it. The line counts as one item, takes no part in multibuys, and can be returned in part. *Scrip extension.*'}
        initial_quantity: {type: integer, description: 'The number of units before free ones were added.'}
        discount_quantity: {type: integer, description: 'The number of free units.'}
        price: {type: integer, description: 'The unit price in minor units. Defaults to the price of the SKU or product. Negative on a line that lowers the total, such as a returned deposit.'}
        amount: {type: integer, description: 'The line total before discounts. Defaults to `price` times `quantity`, rounded half up.'}
        initial_amount: {type: integer, description: 'The amount before free items were added.'}
        discount_amount: {type: integer, description: 'The discounts on this line item, excluding its share of order discounts.'}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
        returned_quantity: {type: number, description: 'The number of units in `quantity` that were returned. In an order change, a line with this field represents only the remaining units. *Scrip extension.*'}
        exclusive_tax_amount: {type: integer, minimum: 0, description: 'The tax of the whole line, if charged on top of its price. The order''s `amount` must include it. Returns refund it with the line. *Scrip extension.*'}
        metadata: {type: object, description: 'Your own key-value data.'}
        applied_discount_amount: {type: integer, description: 'The part of `discount_amount` that this request deducted.'}
        total_applied_discount_amount: {type: integer, description: 'Everything that this request deducted from the line, including its share of order discounts and gift cards.'}
        subtotal_amount: {type: integer, description: '`amount` less `discount_amount`.'}
        object: {type: string, const: order_item, description: 'The type of this object.'}
        applied_payment_amount: {type: integer, minimum: 1, description: 'The part of `total_applied_discount_amount` paid with gift cards and points, which does not reduce tax. Omitted if 0. *Scrip extension.*'}
        adjustments: {type: array, items: {$ref: '#/components/schemas/Adjustment'}, description: 'With `automatic_promotions`: the item discounts on this line, or an empty list. *Scrip extension.*'}
        shares: {type: array, items: {$ref: '#/components/schemas/OfferShare'}, description: 'What each offer, card and refund covers of the kept units, including order discounts. Included when you retrieve an order with up to 20,000 of them. *Scrip extension.*'}
        line: {type: integer, minimum: 0, description: 'In a stored order: the `line` by which a return names this item. It can differ from the position in `items`, and is absent if the item was not redeemed. Ignored if you send the order back. *Scrip extension.*'}
    Rollback:
      description: A full or partial reversal of a redemption. Also appears in redemption lists.
      type: object
      required: [channel, customer, customer_id, date, id, metadata, object, order, reason, redemption, related_object_id, related_object_type, result, status, tracking_id]
      properties:
        id: {type: string, description: 'The ID of the rollback.'}
        object: {type: string, const: redemption_rollback, description: 'The type of this object.'}
        date: {type: string, format: date-time, description: 'When it was recorded.'}
        customer_id: {type: [string, 'null'], description: 'The ID of the customer, if known.'}
        tracking_id: {type: [string, 'null'], description: 'Your own reference for the request or visitor.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        amount: {type: integer, description: 'The amount refunded to a card, in minor units or points. For returned items, the reduction in the discount.'}
        redemption: {type: string, description: 'The ID of the redemption that was rolled back.'}
        reason: {type: string, description: 'The reason, or an empty string.'}
        result: {type: string, enum: [SUCCESS, FAILURE], description: 'Whether the operation succeeded.'}
        status: {type: string, enum: [SUCCEEDED, FAILED], description: 'The state of the rollback.'}
        order: {oneOf: [{$ref: '#/components/schemas/OrderCalculated'}, {type: 'null'}], description: 'The order with its amounts, if there is one.'}
        channel: {$ref: '#/components/schemas/Channel'}
        customer: {oneOf: [{$ref: '#/components/schemas/SimpleCustomer'}, {type: 'null'}], description: 'The customer, if known.'}
        related_object_type: {type: string, enum: [voucher, promotion_tier, redemption], description: 'The type of the redeemed object.'}
        related_object_id: {type: string, description: 'The ID of the redeemed voucher, promotion tier or parent redemption.'}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        voucher: {$ref: '#/components/schemas/Voucher'}
        promotion_tier: {$ref: '#/components/schemas/PromotionTier', description: 'Set instead of the voucher for a promotion without a code.'}
        notice: {type: string, description: 'Explains why the refunded balance cannot currently be spent, or that the card was extended or replaced. *Scrip extension.*'}
        replacement: {$ref: '#/components/schemas/ReplacementCard'}
        refund_amount: {type: integer, minimum: 0, description: 'The amount to refund through your payment provider: all that remains if this undoes a paid order, otherwise zero. Omitted on the children of a parent, and if Scrip knows of no payment. *Scrip extension.*'}
        spent_card_amount: {type: integer, description: 'The amount already spent from the sold gift cards that this takes back. `refund_amount` excludes it. *Scrip extension.*'}
        cancellation_refund_amount: {type: integer, minimum: 0, description: 'The `refund_amount` of the cancellation that preceded this rollback. Do not refund it twice. *Scrip extension.*'}
        rest_discount_amount: {type: integer, description: 'The discount that remained after earlier returns. *Scrip extension.*'}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean, description: 'Whether this is the stored result of an earlier request.'}
        branch_id: {type: string, description: 'The ID of the store where the operation took place. *Scrip extension.*'}
        till_id: {type: string, description: 'The ID of the register, if one made the request.'}
        debts: {type: array, items: {$ref: '#/components/schemas/Debt'}, description: 'Debts for spent points and rewards that the request reverses, as of the response. Omitted when the object is read later. *Scrip extension.*'}
    RollbacksResponse:
      description: The result of rolling back a stacked redemption.
      type: object
      required: [rollbacks]
      properties:
        rollbacks: {type: array, items: {$ref: '#/components/schemas/Rollback'}, description: 'One rollback for each code or promotion.'}
        parent_rollback: {$ref: '#/components/schemas/Rollback', description: 'The rollback of the parent redemption. Omitted for a single code.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        refund_amount: {type: integer, minimum: 0, description: 'The amount to refund through your payment provider for all of these rollbacks. *Scrip extension.*'}
        spent_card_amount: {type: integer, description: 'The amount already spent from the sold gift cards that this takes back. `refund_amount` excludes it. *Scrip extension.*'}
        cancellation_refund_amount: {type: integer, minimum: 0, description: 'The `refund_amount` of the cancellation that preceded this rollback. Do not refund it twice. *Scrip extension.*'}
    StoreCredit:
      description: A refund that was paid onto a new gift card.
      type: object
      required: [amount]
      properties:
        amount: {type: integer, description: 'The card''s amount in minor units.'}
        voucher_id: {type: string, description: 'The ID of the card. Only the response to the refund and its retries have it.'}
        code: {type: string, description: 'The code to give to the customer. Included with `voucher_id`.'}

    ReturnRequest:
      description: The items to return from an order, or an amount to refund without a return.
      type: object
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ReturnItem'}, description: 'The line items and quantities to return.'}
        rest: {type: boolean, description: 'Also refunds amounts outside the line items, such as shipping and fees, except the `exclusive_tax_amount` of items that are kept.'}
        policy: {type: string, enum: [KEEP, RECOMPUTE], description: '`KEEP` (default) refunds the price paid for the returned units. `RECOMPUTE` refunds the amount paid, minus what the remaining units would have cost with the same codes.'}
        amount: {type: integer, minimum: 1, description: 'A refund without a return, instead of `items` and `rest`. The order keeps its offers, and later refunds are lower. At most the cash that is left to refund.'}
        line: {type: integer, minimum: 0, description: 'The `line` of the item that `amount` is for. If absent, the amount is divided over all that the customer keeps.'}
        fee: {type: integer, minimum: 0, description: 'An amount to keep from the cash refund for the returned items.'}
        store_credit: {type: boolean, description: 'Pays the cash refund onto a new gift card, which does not expire.'}
        order_version: {type: string, maxLength: 255, description: 'The `version` of the order that you have read. If the order has changed since, the request fails with `outdated_copy`.'}
        reason: {type: string, description: 'A free-text reason, stored with the operation.'}
        tracking_id: {type: string, maxLength: 255, description: 'Your own reference for the request or visitor.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        dry: {type: boolean, description: 'Returns the result without applying it.'}
    ReturnItem:
      description: A line item to return. Provide enough fields to identify it uniquely.
      type: object
      properties:
        source_id: {type: string, maxLength: 255, description: 'Your ID for the product or SKU.'}
        product_id: {type: string, maxLength: 255, description: 'The product, by its ID or your source ID.'}
        sku_id: {type: string, maxLength: 255, description: 'The SKU, by its ID or your source ID.'}
        line: {type: integer, minimum: 0, description: 'The zero-based index in the redemption''s `order.items`.'}
        quantity: {type: number, minimum: 0.001, description: 'The number of units to return. Defaults to 1. For a measured line it has up to three decimals, and defaults to all that is left.'}
    Return:
      description: 'A refund for part of an order. Once everything is returned, the order''s returns add up to the amount paid.'
      type: object
      required: [amount, customer_id, date, id, items, metadata, object, policy, reason, redemption, redemptions, refundable_amount, rest_amount, tracking_id]
      properties:
        id: {type: string, description: 'The ID of the return.'}
        object: {type: string, const: return, description: 'The type of this object.'}
        date: {type: string, format: date-time, description: 'When it was recorded.'}
        redemption: {type: string, description: 'The redemption of the order.'}
        policy: {type: string, enum: [KEEP, RECOMPUTE], description: '`KEEP` leaves the discounts on kept items unchanged. `RECOMPUTE` reprices those items.'}
        currency: {type: string, description: 'The ISO 4217 currency of the amounts.'}
        amount: {type: integer, description: 'The value of the refund in minor units, before a fee and excluding gift card credits. Equals the sum of `items` and `rest_amount`.'}
        items: {type: array, items: {$ref: '#/components/schemas/ReturnedItem'}, description: 'The line items that this return affects.'}
        rest_amount: {type: integer, description: 'The part of `amount` outside the line items, including their `exclusive_tax_amount`.'}
        redemptions: {type: array, items: {$ref: '#/components/schemas/ReturnedUse'}, description: 'The redemptions whose credits were refunded to a card or whose discount was reduced.'}
        fee: {type: integer, description: 'The part of `amount` that the shop keeps.'}
        store_credit: {$ref: '#/components/schemas/StoreCredit'}
        refund_amount: {type: integer, minimum: 0, description: 'The amount to refund through your payment provider: `amount`, less `fee` and store credit. Rollbacks, changes and cancellations have the same field.'}
        refundable_amount: {type: integer, description: 'The amount paid and not yet refunded by a return.'}
        spent_card_amount: {type: integer, description: 'The amount already spent from returned gift cards. `amount` excludes it.'}
        spent_of_cards: {type: integer, deprecated: true, description: 'Zero, because `amount` excludes `spent_card_amount`.'}
        customer_id: {type: [string, 'null'], description: 'The ID of the customer, if known.'}
        reason: {type: [string, 'null'], description: 'A free-text reason, stored with the operation.'}
        tracking_id: {type: [string, 'null'], description: 'Your own reference for the request or visitor.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean, description: 'Whether this is the stored result of an earlier request.'}
        dry: {type: boolean, description: 'Whether this is a dry run. Dry runs have no effect and no ID.'}
        branch_id: {type: string, description: 'The ID of the store where the operation took place. *Scrip extension.*'}
        till_id: {type: string, description: 'The ID of the register, if one made the request.'}
        notices: {type: array, items: {type: string}, description: 'Warnings about the request, such as a limiting field that was ignored. *Scrip extension.*'}
        debts: {type: array, items: {$ref: '#/components/schemas/Debt'}, description: 'Debts for spent points and rewards that the request reverses, as of the response. Omitted when the object is read later. *Scrip extension.*'}
    ReturnedItem:
      description: A line item that was returned or partially refunded.
      type: object
      required: [amount, left_quantity, line, quantity]
      properties:
        line: {type: integer, description: 'The zero-based index in the redemption''s `order.items`.'}
        source_id: {type: string, description: 'Your ID for the product or SKU.'}
        product_id: {type: string, description: 'The product, by its ID or your source ID.'}
        sku_id: {type: string, description: 'The SKU, by its ID or your source ID.'}
        quantity: {type: number, description: 'The number of units in this return.'}
        left_quantity: {type: number, description: 'The number of units that the customer keeps.'}
        measured: {type: boolean, description: 'The line is measured, so its quantities can have three decimals.'}
        amount: {type: integer, description: 'The refund for this line item, in minor units.'}
    ReturnedUse:
      description: The effect of a return on one code. The code remains used.
      type: object
      required: [redemption, rollback]
      properties:
        redemption: {type: string, description: 'The ID of the redemption.'}
        rollback: {type: string, description: 'The corresponding rollback in redemption lists.'}
        voucher_id: {type: string, description: 'The ID of the voucher.'}
        code: {type: string, description: 'The code that the customer enters.'}
        promotion_tier_id: {type: string, description: 'Set instead of the voucher for a promotion without a code.'}
        discount_amount: {type: integer, description: 'The reduction in the discount, or in the amount paid with points.'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        notice: {type: string, description: 'Explains why the refunded balance cannot currently be spent, or that the card was extended or replaced.'}
        replacement: {$ref: '#/components/schemas/ReplacementCard'}
    ReplacementCard:
      description: 'The gift card that holds a refund to a deleted one. Give its code to the customer. *Scrip extension.*'
      type: object
      required: [voucher_id, code]
      properties:
        voucher_id: {type: string, description: 'The ID of the voucher.'}
        code: {type: string, description: 'The code that the customer enters.'}
    ValidationResponse:
      description: 'The result of a validation. If `valid` is `false`, the status is still 200 and the redeemable''s `result` has the reason.'
      type: object
      required: [redeemables, stacking_rules, valid]
      properties:
        valid: {type: boolean, description: 'Whether a redemption with the same body would succeed. A declined request also returns HTTP 200.'}
        redeemables: {type: array, items: {$ref: '#/components/schemas/RedeemableResult'}, description: 'The result for each code or promotion.'}
        inapplicable_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'The declined redeemables. In `ALL` mode, included only with Voucherify defaults. In `PARTIAL` mode, `redeemables` lists only applicable entries, or every entry if none applies.'}
        skipped_redeemables: {$ref: '#/components/schemas/LeftOut', description: 'The skipped redeemables. In `ALL` mode, they also appear in `redeemables`.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        tracking_id: {type: string, description: 'Your own reference for the request or visitor.'}
        session: {$ref: '#/components/schemas/SessionGranted'}
        quote_token: {type: string, description: 'Pays this quote in `POST /v1/redemptions`, for 35 days. Set if the request is valid and has a `paying` session, except for public keys. *Scrip extension.*'}
        as_of: {type: string, format: date-time, description: 'The time that the response reflects. *Scrip extension.*'}
        stacking_rules: {$ref: '#/components/schemas/StackingRules'}
        near_redeemables: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/NearRedeemable'}, description: 'With `near_misses`: promotions that a higher order amount would unlock, closest first. *Scrip extension.*'}
    DiscountTargets:
      description: A list of products, SKUs and collections.
      type: object
      required: [data, data_ref, object, total]
      properties:
        data: {type: array, items: {$ref: '#/components/schemas/DiscountTarget'}, description: 'The entries.'}
        total: {type: integer, description: 'The number of entries.'}
        data_ref: {type: string, const: data, description: 'The name of the field that has the entries.'}
        object: {type: string, const: list, description: 'The type of this object.'}
    RedeemableResult:
      description: The validation result for one redeemable.
      type: object
      required: [id, object, result, status]
      properties:
        status: {type: string, enum: [APPLICABLE, INAPPLICABLE, SKIPPED], description: '`INAPPLICABLE` means declined; see `result.error`. `SKIPPED` means not evaluated; see `result.details`.'}
        id: {type: string, description: 'The code, or the ID of a promotion tier or stack.'}
        object: {type: string, description: 'The type of offer. Gift and loyalty cards are vouchers.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        notice: {type: string, description: 'Explains why a valid redeemable has no effect on this order yet. *Scrip extension.*'}
        result: {$ref: '#/components/schemas/ResultDetails'}
        applicable_to: {$ref: '#/components/schemas/DiscountTargets', description: 'The items that the discount targets. An empty list means all items. Included if the redeemable is applicable.'}
        inapplicable_to: {$ref: '#/components/schemas/DiscountTargets'}
        voucher: {$ref: '#/components/schemas/Voucher'}
        metadata: {type: object, description: 'Your own key-value data.'}
    ResultDetails:
      description: The benefit of the redeemable, or the reason it does not apply.
      type: object
      properties:
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/GiftOffer'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        error: {$ref: '#/components/schemas/Error'}
        details: {$ref: '#/components/schemas/ResultReason'}
    ResultReason:
      description: 'The reason a redeemable was not applied. An error key if it was declined. If it was skipped, one of `applicable_redeemables_limit_exceeded`, `applicable_redeemables_per_category_limit_exceeded`, `applicable_exclusive_redeemables_limit_exceeded`, `applicable_exclusive_redeemables_per_category_limit_exceeded`, `exclusion_rules_not_met`, `no_effect` or `preceding_validation_failed`.'
      type: object
      required: [key, message]
      properties:
        key: {type: string, description: 'A stable identifier of the reason.'}
        message: {type: string, description: 'The reason in English.'}
        shopper_message: {type: string, description: 'A customer-facing explanation of the decline, localized by `Accept-Language`. Omitted if the request lacks that header. *Scrip extension.*'}
    GiftOffer:
      description: 'A gift card''s balance and the amount that would be charged.'
      type: object
      required: [credits]
      properties:
        credits: {type: integer, description: 'The amount that the card would pay, in minor units.'}
        balance: {type: integer, description: 'The balance of the card, in minor units.'}
        locked_balance: {type: integer, description: 'The reserved part of `balance`. The remainder is available. *Scrip extension.*'}
    StackingRules:
      description: Rules for combining redeemables. Redeemables beyond an application limit are skipped. Categories use the same names as on vouchers and campaigns.
      type: object
      required: [applicable_exclusive_redeemables_limit, applicable_exclusive_redeemables_per_category_limit, applicable_redeemables_category_limits, no_effect_redeem_anyway_categories, no_effect_skip_categories, redeemables_no_effect_rule, redeemables_products_application_mode, redeemables_rollback_order_mode, applicable_redeemables_limit, applicable_redeemables_per_category_limit, exclusive_categories, joint_categories, redeemables_application_mode, redeemables_limit, redeemables_sorting_rule]
      properties:
        redeemables_limit: {type: integer, description: 'The maximum number of codes in a request.'}
        applicable_redeemables_limit: {type: integer, description: 'The maximum number of codes applied.'}
        applicable_redeemables_per_category_limit: {type: integer, description: 'The maximum number of codes applied per category.'}
        applicable_exclusive_redeemables_limit: {type: integer, description: 'The maximum number of exclusive codes applied.'}
        applicable_exclusive_redeemables_per_category_limit: {type: integer, description: 'The maximum number of exclusive codes applied per category.'}
        exclusive_categories: {type: array, items: {type: string}, description: 'Categories that combine only with joint categories.'}
        joint_categories: {type: array, items: {type: string}, description: 'Categories that combine with everything.'}
        redeemables_application_mode: {type: string, enum: [ALL, PARTIAL], description: 'With `ALL`, one declined code declines the request. With `PARTIAL`, the others apply.'}
        redeemables_sorting_rule: {type: string, enum: [CATEGORY_HIERARCHY, REQUESTED_ORDER, ITEMS_FIRST], description: 'Whether codes apply as requested, by category, or with item discounts first.'}
        applicable_redeemables_category_limits: {type: object, additionalProperties: {type: integer}, description: 'Always empty.'}
        redeemables_no_effect_rule: {type: string, enum: [REDEEM_ANYWAY, SKIP], description: 'Whether to consume or skip a discount or gift card that has no effect on an order with an amount.'}
        conflict_rule: {type: string, enum: [BEST_DEAL, FIRST], description: 'How to choose among discounts that cannot be combined. `BEST_DEAL` applies the combination that saves the most. If omitted, it is `FIRST`: exclusive discounts win, then earlier ones. *Scrip extension.*'}
        gift_cards: {type: string, enum: [LAST], description: 'Gift cards always apply after all discounts. *Scrip extension.*'}
        no_effect_skip_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        no_effect_redeem_anyway_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        redeemables_products_application_mode: {type: string, enum: [STACK, ONCE], description: '`STACK` lets several item discounts apply to one unit, and `ONCE` only the first.'}
        redeemables_rollback_order_mode: {type: string, enum: [WITH_ORDER], description: 'A rollback adds the discount back to the order total.'}
        category_hierarchy: {type: array, items: {type: string}, description: 'The categories in the order in which `CATEGORY_HIERARCHY` applies them. *Scrip extension.*'}
    ManagedProject:
      description: A project in the format of the Voucherify Management API.
      type: object
      required: [defaults, id, name, timezone, currency, case_sensitive_codes, client_trusted_domains, client_redeem_enabled, client_publish_enabled, client_create_customer_enabled, client_loyalty_events_enabled, created_at]
      properties:
        defaults: {type: string, enum: ['2027-01', voucherify], description: 'The set of defaults for values that a request omits. *Scrip extension.*'}
        id: {type: string}
        name: {type: string}
        timezone: {type: string, description: 'An IANA time zone name.'}
        currency: {type: string, description: 'An ISO 4217 code. Cannot be changed after the project is created.'}
        case_sensitive_codes: {type: boolean, description: 'Whether codes are case-sensitive. Cannot be changed after the project is created.'}
        client_trusted_domains: {type: array, items: {type: string}, description: 'The sites that are allowed to use public keys.'}
        client_redeem_enabled: {type: boolean}
        client_publish_enabled: {type: boolean}
        client_create_customer_enabled: {type: boolean}
        client_loyalty_events_enabled: {type: boolean}
        created_at: {type: string, format: date-time}
        server_side_key: {$ref: '#/components/schemas/KeyPair'}
    KeyPair:
      description: The credentials to send with each request.
      type: object
      required: [app_id, app_token]
      properties:
        app_id: {type: string}
        app_token: {type: string}
    ManagedProjectPut:
      description: Parameters for creating or updating a project.
      type: object
      properties:
        name: {type: string, maxLength: 255, description: 'Required at creation. The `default` project cannot be renamed.'}
        defaults: {type: string, enum: ['2027-01', voucherify], description: 'If omitted at creation, inherited from the first project. *Scrip extension.*'}
        timezone: {type: string, description: 'An IANA time zone name.'}
        currency: {type: string, description: 'An ISO 4217 code. Cannot be changed after the project is created.'}
        case_sensitive_codes: {type: boolean, description: 'Whether codes are case-sensitive. Cannot be changed after the project is created.'}
        client_trusted_domains: {type: array, items: {type: string}, description: 'The sites that are allowed to use public keys.'}
        client_redeem_enabled: {type: boolean}
        client_publish_enabled: {type: boolean}
        client_create_customer_enabled: {type: boolean}
        client_loyalty_events_enabled: {type: boolean}
    ManagedUser:
      description: A user in the format of the Voucherify Management API.
      type: object
      required: [id, login, email, first_name, last_name, projects, is_owner]
      properties:
        id: {type: string}
        login: {type: string}
        email: {type: string}
        first_name: {type: string}
        last_name: {type: string}
        projects: {type: object, additionalProperties: {type: string}, description: 'Roles, keyed by project ID.'}
        is_owner: {type: boolean}
    ManagedUserInvite:
      description: 'Request body of `POST /management/v1/projects/users/invite`.'
      type: object
      required: [email, projects]
      properties:
        email: {type: string}
        first_name: {type: string}
        last_name: {type: string}
        projects: {type: object, additionalProperties: {type: string}, description: 'Roles, keyed by project ID. All roles must be the same.'}
    ManagedUserPut:
      description: 'Parameters for changing a user''s role.'
      type: object
      required: [role]
      properties:
        role: {type: string, description: 'A role such as `owner`, `admin`, `marketer`, `support`, `finance`, `analyst`, `till` or `auditor`.'}
    ManagedStacking:
      description: 'A project''s stacking rules.'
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
        redeemables_sorting_rule: {type: string, enum: [CATEGORY_HIERARCHY, REQUESTED_ORDER, ITEMS_FIRST]}
        applicable_redeemables_category_limits: {type: object, additionalProperties: {type: integer}, description: 'Always empty.'}
        redeemables_no_effect_rule: {type: string, enum: [REDEEM_ANYWAY, SKIP], description: 'Whether to consume or skip a discount or gift card that has no effect on an order with an amount.'}
        conflict_rule: {type: string, enum: [BEST_DEAL, FIRST], description: 'How to choose among discounts that cannot be combined. `BEST_DEAL` applies the combination that saves the most. If omitted, it is `FIRST`: exclusive discounts win, then earlier ones. *Scrip extension.*'}
        gift_cards: {type: string, enum: [LAST], description: 'Gift cards always apply after all discounts. *Scrip extension.*'}
        no_effect_skip_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        no_effect_redeem_anyway_categories: {type: array, items: {type: string}, description: 'Always empty.'}
        redeemables_products_application_mode: {type: string, enum: [STACK, ONCE], description: '`STACK` lets several item discounts apply to one unit, and `ONCE` only the first.'}
        redeemables_rollback_order_mode: {type: string, enum: [WITH_ORDER], description: 'A rollback adds the discount back to the order total.'}
        category_hierarchy: {type: array, items: {type: string}, description: 'The categories in the order in which `CATEGORY_HIERARCHY` applies them. *Scrip extension.*'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    ManagedProjectList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ManagedProject'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    ManagedUserList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ManagedUser'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    ManagedStackingList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ManagedStacking'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    StackingRulesUpdate:
      description: 'The stacking rules to update. `null` resets a rule to its default.'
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
        redeemables_sorting_rule: {type: [string, 'null'], enum: [CATEGORY_HIERARCHY, REQUESTED_ORDER, ITEMS_FIRST, null]}
        category_hierarchy: {type: [array, 'null'], items: {type: string}}
        redeemables_no_effect_rule: {type: [string, 'null'], enum: [REDEEM_ANYWAY, SKIP, null]}
        conflict_rule: {type: [string, 'null'], enum: [BEST_DEAL, FIRST, null], description: '*Scrip extension.*'}
        gift_cards: {type: [string, 'null'], enum: [LAST, null], description: '*Scrip extension.*'}
        redeemables_products_application_mode: {type: string, enum: [STACK, ONCE]}
        redeemables_rollback_order_mode: {type: string, enum: [WITH_ORDER]}
    VoucherValidation:
      description: The result of a legacy voucher validation.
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
        applicable_to: {$ref: '#/components/schemas/DiscountTargets', description: 'The items that the discount targets. An empty list means all items. Included if the redeemable is applicable.'}
        inapplicable_to: {$ref: '#/components/schemas/DiscountTargets'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        tracking_id: {type: [string, 'null']}
        session: {$ref: '#/components/schemas/SessionGranted'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        metadata: {type: object}
        reason: {type: string, description: 'Included if `valid` is `false`.'}
        error: {$ref: '#/components/schemas/Error'}
    BatchResponse:
      description: One result per batch item, in request order.
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/BatchResult'}, description: 'One result for each request, in order.'}
    BatchResult:
      description: The HTTP status of a batch item, with its redemption or error.
      type: object
      required: [status]
      properties:
        status: {type: integer, description: 'The HTTP status that the request would have had on its own.'}
        redemption: {$ref: '#/components/schemas/Redemption'}
        error: {$ref: '#/components/schemas/Error'}
    Discount:
      description: |
        The discount that a voucher grants. Fields are validated against `type` and `effect` when the campaign or
        voucher is created. In an update that keeps the type, omitted fields are unchanged, and `null` clears a limit, a
        list or `buy`.

        Item effects discount each line separately:

        - `APPLY_TO_ITEMS` and `APPLY_TO_EVERY` deduct `amount_off` or `percent_off` from every line, or set the unit
          price to `fixed_amount`. The lines of one product count as one.

        - `APPLY_TO_CHEAPEST` and `APPLY_TO_MOST_EXPENSIVE` do the same for the lines with the lowest or highest price.

        - `APPLY_TO_ITEMS_BY_QUANTITY` (`AMOUNT` only) deducts `amount_off` from every unit.

        - `APPLY_TO_ITEMS_PROPORTIONALLY` and `APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY` (`AMOUNT` only) split
          `amount_off` across the lines by amount or by quantity.
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [AMOUNT, PERCENT, FIXED, UNIT], description: 'An amount off, a percentage off, a fixed price, or free units.'}
        effect: {type: string, enum: [APPLY_TO_ORDER, APPLY_TO_ITEMS, APPLY_TO_ITEMS_PROPORTIONALLY, APPLY_TO_ITEMS_BY_QUANTITY, APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY, APPLY_TO_EVERY, APPLY_TO_CHEAPEST, APPLY_TO_MOST_EXPENSIVE, ADD_MISSING_ITEMS, ADD_NEW_ITEMS, ADD_MANY_ITEMS], description: 'What the discount applies to, and how it is allocated.'}
        amount_off: {type: integer, minimum: 0, description: 'The amount that an `AMOUNT` discount deducts, in minor units.'}
        percent_off: {type: number, minimum: 0, multipleOf: 0.01, description: 'The percentage that a `PERCENT` discount deducts, such as 12.5.'}
        amount_limit: {type: [integer, 'null'], minimum: 0, description: 'The cap of a `PERCENT` discount. With an effect on items it caps each product separately; `aggregated_amount_limit` caps their sum. That is then required, or `null`, unless the project has the `voucherify` defaults.'}
        fixed_amount: {type: integer, minimum: 0, description: 'The price that a `FIXED` discount sets, in minor units.'}
        aggregated_amount_limit: {type: [integer, 'null'], minimum: 0, description: 'The maximum `AMOUNT` or `PERCENT` discount across all lines, allocated in proportion to their discounts.'}
        unit_off: {type: integer, minimum: 0, description: 'The number of free units.'}
        unit_type: {type: string, description: 'The ID of the free product or SKU. `prod_5h1pp1ng` is shipping.'}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
        units: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/DiscountUnits'}, description: 'With `ADD_MANY_ITEMS`, the free units of each product. Replaces the single-product unit fields.'}
        aggregated_quantity_limit: {type: [integer, 'null'], minimum: 0, description: 'The maximum number of units that an item effect discounts across all lines. Defaults to 1 with `APPLY_TO_CHEAPEST` and `APPLY_TO_MOST_EXPENSIVE`, where `null` covers all units at that price. *Scrip extension.*'}
        applicable_to: {type: [array, 'null'], minItems: 1, items: {$ref: '#/components/schemas/DiscountTarget'}, description: 'The products and SKUs that an item effect discounts. Defaults to all. An order with none of them is declined with `order_rules_violated`. *Scrip extension.*'}
        bundle: {type: [array, 'null'], minItems: 1, maxItems: 5, items: {$ref: '#/components/schemas/BundleItem'}, description: 'Applies `amount_off`, `percent_off`, `amount_limit` or `fixed_amount` to each complete set of these items. Excludes `applicable_to` and `buy`. An order without a set is declined with `order_rules_violated`. *Scrip extension.*'}
        same: {type: [string, 'null'], enum: [SKU, PRODUCT, null], description: 'Counts `buy` or `bundle` separately for each SKU or product. All lists of products must be equal. Not allowed with `UNIT`. *Scrip extension.*'}
        exclude_sale_items: {type: [boolean, 'null'], description: 'Leaves out the units that a sale reduced. They also do not count toward `buy` or `bundle`. *Scrip extension.*'}
        buy: {oneOf: [{$ref: '#/components/schemas/DiscountBuy'}, {type: 'null'}], description: 'The purchase that earns the discount, as in buy X, get Y.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'The currency of the amounts. Defaults to the project''s. An order in a currency for which the discount has no amount is declined with `currency_mismatch`. An uncapped `PERCENT` discount has no currency and applies to all.'}
        amounts: {type: [array, 'null'], maxItems: 16, items: {$ref: '#/components/schemas/DiscountAmounts'}, description: 'The discount''s amounts in additional currencies. *Scrip extension.*'}
        evaluation: {type: integer, minimum: 1, description: 'The version of the pricing rules: 3. The discount of a past sale can have another. *Scrip extension.*'}
    DiscountAmounts:
      description: 'A discount''s amounts in an additional currency. Set the same amount fields as on the discount. *Scrip extension.*'
      type: object
      required: [currency]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'The ISO 4217 currency of the amounts.'}
        amount_off: {type: integer, minimum: 0, description: 'The amount that an `AMOUNT` discount deducts, in minor units.'}
        fixed_amount: {type: integer, minimum: 0, description: 'The price that a `FIXED` discount sets, in minor units.'}
        amount_limit: {type: integer, minimum: 0, description: 'The cap on a percentage discount, in minor units.'}
        aggregated_amount_limit: {type: integer, minimum: 0, description: 'The cap on the discounts of all line items together, in minor units.'}
        buy_amount: {type: integer, minimum: 0, description: 'The discount''s `buy.amount`, in minor units.'}
    DiscountUnits:
      description: 'The free units of one product in a multi-product discount.'
      type: object
      properties:
        unit_off: {type: integer, minimum: 0, description: 'The number of free units.'}
        unit_type: {type: string, description: 'The ID of the free product or SKU. `prod_5h1pp1ng` is shipping.'}
        effect: {type: string, enum: [ADD_MISSING_ITEMS, ADD_NEW_ITEMS], default: ADD_MISSING_ITEMS, description: '`ADD_MISSING_ITEMS` first makes ordered units free. `ADD_NEW_ITEMS` always adds units.'}
        product: {$ref: '#/components/schemas/ItemProduct'}
        sku: {$ref: '#/components/schemas/ItemProduct'}
    DiscountTarget:
      description: 'A product or SKU, by ID or source ID, or a collection, by ID or name. *Scrip extension.*'
      type: object
      properties:
        object: {type: string, enum: [product, sku, products_collection], default: product, description: 'What `id` identifies.'}
        id: {type: string, maxLength: 255, description: 'The product, SKU or collection.'}
        source_id: {type: string, maxLength: 255, description: 'Your ID for the product or SKU.'}
        effect: {type: string, description: 'The effect, such as `APPLY_TO_EVERY`. Included only in validation responses.'}
        order_item_indices: {type: array, items: {type: integer}, description: 'The zero-based indices of the line items that share the discount or are excluded from it. Included only in validation responses.'}
    BundleItem:
      description: 'One component of a bundle. *Scrip extension.*'
      type: object
      required: [quantity]
      properties:
        quantity: {type: integer, minimum: 1, description: 'The number of units per bundle.'}
        of: {type: array, items: {$ref: '#/components/schemas/DiscountTarget'}, description: 'The qualifying products. Defaults to all merchandise.'}
        full_price: {type: boolean, description: 'Whether these units are required but not discounted.'}
    DiscountBuy:
      description: 'The purchase that a discount requires. Orders without it are declined with `order_rules_violated`. For "buy two, get one free", use type `UNIT` with `unit_off` 1, and set `quantity` to 2. Units that have a zero price or were made free by an earlier discount do not count. *Scrip extension.*'
      type: object
      properties:
        quantity: {type: integer, minimum: 0, description: 'The number of units required. For `UNIT` discounts, this excludes the free units. For item effects without `get` it includes them, so "buy three, get the fourth free" is 4.'}
        amount: {type: integer, minimum: 0, description: 'In place of `quantity`, what the qualifying units must cost after earlier discounts, in minor units. Each full amount earns `amount_off` again.'}
        get: {type: [integer, 'null'], minimum: 0, description: 'The most units that are discounted after each `quantity` of paid ones. Sets are formed from the most expensive units.'}
        repeat: {type: integer, minimum: 0, description: 'How many sets an order can have. Each earns `get`, the free units, `aggregated_quantity_limit` units, or an amount off the order. Defaults to 1,000,000 with `amount` or `get`, and otherwise to 1.'}
        of: {type: [array, 'null'], items: {$ref: '#/components/schemas/DiscountTarget'}, description: 'The qualifying products. Defaults to all.'}
    Gift:
      description: 'The value of a gift card. `balance` is the remainder of `amount` after all transactions. At creation, only `amount` is used.'
      type: object
      properties:
        amount: {type: integer, minimum: 0, description: 'The total loaded onto the card, in minor units.'}
        subtracted_amount: {type: integer, description: 'The total redeemed, net of rollbacks.'}
        balance: {type: integer, minimum: 0, description: 'The balance of the card, in minor units.'}
        locked_balance: {type: integer, description: 'The reserved part of `balance`. The remainder is available. *Scrip extension.*'}
        effect: {type: string, enum: [APPLY_TO_ORDER, APPLY_TO_ITEMS], description: 'Whether payments are reported on the order or on its line items.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An ISO 4217 code. Defaults to the project''s currency. *Scrip extension.*'}
        origin: {type: string, enum: [SOLD, GIVEN_AWAY, GOODWILL, BROUGHT_ALONG], description: 'The source of the funds, by which `GET /v1/liability` is broken down. If omitted, the card was sold. *Scrip extension.*'}
        debt: {type: integer, description: 'Value that was spent and then reversed. Later credits repay it before they can be spent. Omitted without debt, and ignored in requests. *Scrip extension.*'}
    LoyaltyCard:
      description: 'The points on a loyalty card. In a redemption, rollback or validation result, `points` is the number moved by that operation.'
      type: object
      properties:
        points: {type: integer, minimum: 0, description: 'The total credited, minus manual deductions. At creation, only this value is used.'}
        balance: {type: integer, minimum: 0, description: 'The remaining points.'}
        locked_balance: {type: integer, description: 'The reserved part of `balance`. The remainder is available. *Scrip extension.*'}
        next_expiration_date: {type: string, description: 'The last valid day of the next points to expire, in the program''s time zone. Omitted if no points expire.'}
        next_expiration_points: {type: integer, description: 'The number of points that expire next.'}
        pending_points: {type: integer, description: 'The number of points awaiting activation.'}
        expired_points: {type: integer, description: 'In a rollback, the number of refunded points that had already expired.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'The program''s points expiration policy.'}
        debt: {type: integer, description: 'Value that was spent and then reversed. Later credits repay it before they can be spent. Omitted without debt, and ignored in requests. *Scrip extension.*'}
    PointsExpiration:
      description: 'When points expire: a number of months after they are credited, or on a fixed day of the year. Points remain valid through that day.'
      type: [object, 'null']
      properties:
        period_type: {type: string, enum: [MONTH, FIXED_DAY_OF_YEAR], description: 'Whether points expire after a number of months or on a fixed day of the year.'}
        period_value: {type: integer, description: 'The number of months, from 1 to 1200.'}
        rounding_type: {type: string, enum: [END_OF_MONTH, END_OF_QUARTER, END_OF_HALF_YEAR, END_OF_YEAR, PARTICULAR_MONTH], description: 'Extends the date to the end of the month, quarter, half-year or year, or to the end of the next month that matches `rounding_value`.'}
        rounding_value: {type: integer, description: 'The month, from 1 to 12.'}
        fixed_month: {type: integer, description: 'The month, from 1 to 12.'}
        fixed_day: {type: integer, description: 'The day of the month, from 1 to 31.'}
    PendingPoints:
      description: Points that an order has earned and that are not yet active.
      type: object
      required: [activates_at, campaign_id, comes_at, customer_id, details, id, object, order_id, points, voucher_id]
      properties:
        id: {type: string}
        voucher_id: {type: string}
        campaign_id: {type: [string, 'null']}
        customer_id: {type: [string, 'null']}
        order_id: {type: [string, 'null']}
        points: {type: integer}
        activates_at: {type: string, format: date, description: 'The activation date, in the program''s time zone.'}
        comes_at: {type: string, format: date-time, description: 'The exact activation time. *Scrip extension.*'}
        details: {$ref: '#/components/schemas/PendingDetails'}
        object: {type: string, const: pending_points}
    PendingDetails:
      description: The origin of pending points.
      type: object
      properties:
        order: {$ref: '#/components/schemas/OrderRef'}
        earning_rule: {$ref: '#/components/schemas/IDRef'}
    PendingChange:
      description: 'Request body of `POST /v1/loyalties/members/{id}/pending-points/{id}/balance`.'
      type: object
      required: [points]
      properties:
        points: {type: integer, description: 'The points to add. Use a negative value to deduct.'}
    PendingPeriod:
      description: The number of days for which points are pending.
      type: [object, 'null']
      properties:
        period_type: {type: string, enum: [DAY]}
        period_value: {type: integer, minimum: 1, maximum: 90}
    PendingPointsList:
      description: A page of results.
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
        more_starting_after: {type: string, description: 'The value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time}
    PointsBucket:
      description: A group of points on a card that expire together.
      type: object
      required: [bucket, campaign_id, ends_at, expires_at, id, object, status, voucher_id]
      properties:
        id: {type: string}
        voucher_id: {type: string}
        campaign_id: {type: [string, 'null']}
        bucket: {$ref: '#/components/schemas/BucketPoints'}
        status: {type: string, enum: [ACTIVE, EXPIRED]}
        expires_at: {type: string, format: date, description: 'The last day on which the points can be spent, in the time zone of the program.'}
        ends_at: {type: string, format: date-time, description: 'The exact expiration time. *Scrip extension.*'}
        object: {type: string, const: loyalty_points_bucket}
    BucketPoints:
      description: The points in an expiration bucket.
      type: object
      required: [total_points]
      properties:
        total_points: {type: integer}
    PointsBucketList:
      description: A page of results.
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
      description: A discount code, gift card or loyalty card.
      type: object
      required: [active, code, created_at, id, is_referral_code, metadata, object, type]
      properties:
        id: {type: string, description: 'The ID of the voucher.'}
        code: {type: string, description: 'The code that the customer enters.'}
        campaign: {type: string, description: 'The name of the campaign.'}
        campaign_id: {type: string, description: 'The ID of the campaign.'}
        category: {type: string, description: 'The name of the category that stacking rules use.'}
        category_id: {type: string, description: 'The ID of the category, if one exists with that name.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}, description: 'The category in `category_id`, if any. Omitted when the voucher is part of a redemption.'}
        type: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD], description: 'Whether the code is a discount, a gift card or a loyalty card.'}
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        start_date: {type: string, format: date-time, description: 'When it becomes valid.'}
        expiration_date: {type: string, format: date-time, description: 'When the code expires. It is not valid at or after this time.'}
        active: {type: boolean, description: 'Whether it is enabled.'}
        additional_info: {type: string, description: 'A free-text note.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        is_referral_code: {type: boolean, description: 'Whether the code belongs to a referral program.'}
        holder_id: {type: string, description: 'The ID of the customer who owns the code.'}
        holder: {$ref: '#/components/schemas/Person', description: 'The owner, with identifiers that are portable between servers. Included when you retrieve or list vouchers. *Scrip extension.*'}
        referrer_id: {type: string, description: 'The owner of a referral code.'}
        holder_only: {type: boolean, description: 'Whether only the owner can redeem the code. If so, an unassigned code cannot be redeemed. *Scrip extension.*'}
        has_pin: {type: boolean, description: 'Whether the code has a PIN. *Scrip extension.*'}
        pin: {type: string, description: 'Returned only by the request that generates the PIN. *Scrip extension.*'}
        pin_wait_until: {type: string, format: date-time, description: 'When the lockout after failed PIN attempts ends. Included when you retrieve the voucher. *Scrip extension.*'}
        deleted: {type: boolean, description: 'Whether the voucher was deleted. Its redemptions are retained. *Scrip extension.*'}
        assets: {$ref: '#/components/schemas/VoucherAssets'}
        publish: {$ref: '#/components/schemas/PublishSummary'}
        redemption: {$ref: '#/components/schemas/RedemptionSummary'}
        validation_rules_assignments: {$ref: '#/components/schemas/Assignments'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        updated_at: {type: string, format: date-time, description: 'When it was last changed.'}
        object: {type: string, const: voucher, description: 'The type of this object.'}
        notices: {type: array, items: {type: string}, description: 'Warnings about how a change affects earlier redemptions, and about anything that still prevents redemption. *Scrip extension.*'}
    RedemptionSummary:
      description: 'A voucher''s usage and limits.'
      type: object
      required: [object, quantity, redeemed_quantity, url]
      properties:
        object: {type: string, const: list, description: 'The type of this object.'}
        quantity: {type: [integer, 'null'], description: 'The maximum number of redemptions, or `null` for unlimited.'}
        redeemed_quantity: {type: integer, description: 'The number of uses so far.'}
        locked_quantity: {type: integer, description: 'The number of reserved uses, which count against `quantity`. *Scrip extension.*'}
        redeemed_amount: {type: integer, description: 'The amount spent from a gift card.'}
        redeemed_points: {type: integer, description: 'The points spent from a loyalty card.'}
        per_customer: {type: integer, description: 'The maximum number of redemptions per customer. *Scrip extension.*'}
        redeemed_by: {type: array, items: {$ref: '#/components/schemas/UsedBy'}, description: 'Usage by customer, for a code with a per-customer limit. Included when you retrieve or list vouchers, unless there are more than 100 customers. *Scrip extension.*'}
        url: {type: string, description: 'The path of the full list.'}
    Person:
      description: 'A customer reference that is portable between servers. A plain string is a source ID. *Scrip extension.*'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The customer''s ID on this server.'}
        source_id: {type: string, maxLength: 255, description: 'Your ID for the customer.'}
        email: {type: string, description: 'The customer''s email address.'}
        phone: {type: string, description: 'The customer''s phone number.'}
    UsedBy:
      description: 'One customer''s usage of a code. *Scrip extension.*'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The customer''s ID on this server.'}
        source_id: {type: string, maxLength: 255, description: 'Your ID for the customer.'}
        email: {type: string, description: 'The customer''s email address.'}
        phone: {type: string, description: 'The customer''s phone number.'}
        quantity: {type: integer, minimum: 0, description: 'The number of uses. Defaults to 1.'}
    VoucherAssets:
      description: Scannable images of the code. Included when you retrieve the voucher.
      type: object
      required: [qr]
      properties:
        qr: {$ref: '#/components/schemas/Asset'}
        barcode: {$ref: '#/components/schemas/Asset'}
    Asset:
      description: 'An image that anyone with the URL can access. Replace `.png` with `.svg` for SVG.'
      type: object
      required: [id, url]
      properties:
        id: {type: string, description: 'The ID of the image.'}
        url: {type: string, description: 'The image URL, prefixed with the server''s `--public-url` if set.'}
    PublishSummary:
      description: 'A summary of a voucher''s publications.'
      type: object
      required: [count, object, url]
      properties:
        object: {type: string, const: list, description: 'The type of this object.'}
        count: {type: integer, description: 'The number of publications in `GET /v1/vouchers/{code}`. Always 0 in other responses.'}
        url: {type: string, description: 'The path of the full list.'}
    Assignments:
      description: The validation rules assigned to a campaign, or directly to a voucher.
      type: object
      required: [data, data_ref, object, total]
      properties:
        object: {type: string, const: list, description: 'The type of this object.'}
        data_ref: {type: string, const: data, description: 'The name of the field that has the entries.'}
        data: {type: array, items: {type: object}, description: 'A list of `RuleAssignment` objects.'}
        total: {type: integer, description: 'The number of entries.'}
    VoucherCreate:
      description: 'Request body of `POST /v1/vouchers` and `POST /v1/vouchers/{code}`.'
      type: object
      properties:
        code: {type: string, maxLength: 1024}
        type: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}
        code_config: {$ref: '#/components/schemas/CodeConfig'}
        campaign: {type: string}
        campaign_id: {type: string, maxLength: 255}
        category: {type: string}
        category_id: {type: string, maxLength: 255, description: 'A category ID, as an alternative to `category`.'}
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        redemption: {$ref: '#/components/schemas/RedemptionLimit'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        additional_info: {type: string}
        metadata: {type: object}
        holder_id: {type: string, maxLength: 255, description: 'The ID or source ID of the only customer who can redeem the code. *Scrip extension.*'}
        holder: {$ref: '#/components/schemas/Person', description: 'The owner, with identifiers that are portable between servers. Used if `holder_id` is omitted or comes from another server. *Scrip extension.*'}
        holder_only: {type: boolean, description: 'Whether only the owner can redeem the code. If so, an unassigned code cannot be redeemed. *Scrip extension.*'}
        pin: {type: string, description: 'A PIN of 3 to 16 digits or letters A to Z, required when the code is typed. *Scrip extension.*'}
        draw_pin: {type: boolean, description: 'Generates a six-digit PIN and returns it in the response. Not available in imports. *Scrip extension.*'}
        has_pin: {type: boolean, description: 'A response field. Rejected without `pin` or `draw_pin`, to prevent copying a card without its PIN.'}
        validation_rules: {type: array, items: {type: string, maxLength: 255}, description: 'The ID of a validation rule that applies in addition to the campaign''s rules.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
    RedemptionLimit:
      description: The usage limits of a code.
      type: object
      properties:
        quantity: {type: [integer, 'null'], description: 'The maximum number of redemptions, or `null` for unlimited. Defaults to 1 for discount codes and unlimited for cards.'}
        per_customer: {type: [integer, 'null'], description: '*Scrip extension.*'}
        redeemed_quantity: {type: integer, minimum: 0, description: 'The number of previous uses, in Scrip or another system.'}
        redeemed_amount: {type: integer, minimum: 0, description: 'The amount already spent from a gift card. Used if no balance is given.'}
        redeemed_points: {type: integer, minimum: 0, description: 'The points already spent from a loyalty card. Used if no balance is given.'}
        redeemed_by: {type: array, items: {$ref: '#/components/schemas/UsedBy'}, description: 'The customers who have used the code. Needed to enforce a per-customer limit on previous uses. Send an empty list if they are unknown. *Scrip extension.*'}
    CodeConfig:
      description: 'The format of generated codes. `length` excludes `prefix` and `postfix`. `pattern` overrides `length`, with each `#` replaced by a random character.'
      type: object
      properties:
        length: {type: integer, minimum: 0}
        charset: {type: string}
        prefix: {type: string}
        postfix: {type: string}
        suffix: {type: string, description: 'Alias of `postfix`, for SDK compatibility.'}
        pattern: {type: string}
        check_character: {type: boolean, description: 'Replaces the last random character with a check character that detects typos. *Scrip extension.*'}
    VoucherUpdate:
      description: 'Request body of `PUT /v1/vouchers/{code}`. `null` clears a field.'
      type: object
      properties:
        code: {type: string, maxLength: 1024}
        category: {type: [string, 'null']}
        category_id: {type: [string, 'null'], maxLength: 255, description: 'A category ID, as an alternative to `category`.'}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        active: {type: boolean}
        additional_info: {type: [string, 'null']}
        metadata: {type: [object, 'null']}
        holder_id: {type: [string, 'null'], maxLength: 255}
        holder: {$ref: '#/components/schemas/Person', description: 'The owner, with identifiers that are portable between servers. Used if `holder_id` is omitted or comes from another server. *Scrip extension.*'}
        holder_only: {type: [boolean, 'null']}
        pin: {type: [string, 'null'], description: 'A new PIN, or `null` to remove it. *Scrip extension.*'}
        draw_pin: {type: boolean, description: 'Generates a new PIN and returns it in the response. *Scrip extension.*'}
        validation_rules: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The ID of the directly assigned validation rule. An empty list removes it.'}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        type: {type: string, description: 'Immutable. You can send back all or part of the current value, but a different value is rejected.'}
        discount: {$ref: '#/components/schemas/Discount', description: 'The discount for future redemptions.'}
        gift: {$ref: '#/components/schemas/GiftAmount', description: 'Immutable. You can send back all or part of the current value, but a different value is rejected.'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard', description: 'Immutable. You can send back all or part of the current value, but a different value is rejected.'}
        is_referral_code: {type: boolean, description: 'Read-only. You can send back the current value.'}
        referrer_id: {type: string, description: 'Read-only. You can send back the current value.'}
        validation_rules_assignments: {type: object, description: 'Read-only. You can send back the current value. To change it, use `validation_rules`.'}
        redemption: {$ref: '#/components/schemas/RedemptionLimitEdit', description: 'The usage limits. A limit below the current usage prevents further redemptions.'}
        updated_at: {type: string, format: date-time, description: 'The timestamp of the version that you retrieved. If the request would overwrite a later change to the limits, discount, dates, owner or `active`, it fails with `outdated_copy`.'}
        created_at: {type: string, format: date-time, description: 'Marks the request as a retrieved copy. Without `updated_at`, the copy is assumed to predate all updates.'}
    RedemptionLimitEdit:
      description: 'The usage limits to update. `null` means unlimited.'
      type: object
      properties:
        quantity: {type: [integer, 'null']}
        per_customer: {type: [integer, 'null']}
    GiftAmount:
      description: The gift card fields of an update.
      type: object
      properties:
        amount: {type: integer, minimum: 0}
        balance: {type: integer, minimum: 0, description: 'Read-only. You can send back the current value. To change it, use `POST /v1/vouchers/{code}/balance`.'}
        subtracted_amount: {type: integer, description: 'Read-only. You can send back the current value.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'An ISO 4217 code. *Scrip extension.*'}
    BalanceChange:
      description: 'A balance adjustment. Use a negative `amount` to deduct. For loyalty cards, `amount` is in points.'
      type: object
      required: [amount]
      properties:
        amount: {type: integer}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'Must match the card''s currency. *Scrip extension.*'}
        source_id: {type: string, maxLength: 255, description: 'Your identifier for the adjustment. Repeating it for the card within a day returns the original result, regardless of `Idempotency-Key`.'}
        reason: {type: string}
        goodwill: {type: boolean, description: 'Marks the credit as goodwill. Credits by the support role are always goodwill. *Scrip extension.*'}
    BalanceResponse:
      description: 'The result of an adjustment. `total` and `balance` are both the new balance.'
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
        replayed: {type: boolean, description: 'Whether this is a replay of an earlier response. If so, nothing was changed. *Scrip extension.*'}
        notice: {type: string, description: 'Explains why the balance cannot currently be spent. *Scrip extension.*'}
        debt: {type: integer, description: 'Value that was spent and then reversed. Later credits repay it before they can be spent. Omitted without debt, and ignored in requests. *Scrip extension.*'}
    ObjectRef:
      description: A reference to an object by type and ID.
      type: object
      required: [id, type]
      properties:
        type: {type: string}
        id: {type: string}
    Campaign:
      description: A set of codes with common terms.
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
        category_id: {type: [string, 'null'], description: 'The ID of the category, if one exists with that name.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}}
        auto_join: {type: boolean}
        join_once: {type: boolean}
        use_voucher_metadata_schema: {type: boolean}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        metadata: {type: object}
        promotion: {$ref: '#/components/schemas/CampaignTiers', description: 'Replaces `voucher` in `PROMOTION` campaigns.'}
        voucher: {allOf: [{$ref: '#/components/schemas/CampaignVoucher'}, {required: [code_config]}]}
        vouchers_count: {type: integer}
        codes_warning: {type: string, description: 'A warning that the codes are too short for their number, and so easier to guess. *Scrip extension.*'}
        protected: {type: boolean}
        creation_status: {type: string, enum: [DONE, IN_PROGRESS, FAILED, DRAFT, MODIFYING]}
        vouchers_generation_status: {type: string, enum: [DONE, IN_PROGRESS, FAILED, DRAFT, MODIFYING]}
        validation_rules_assignments: {$ref: '#/components/schemas/Assignments'}
        limits: {type: array, maxItems: 16, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'Usage and budget limits. A redemption must satisfy all of them. *Scrip extension.*'}
        time_zone: {type: string, maxLength: 64, description: 'The IANA time zone for limit periods. Defaults to the project''s. *Scrip extension.*'}
        session_ttl_max: {type: integer, minimum: 1, maximum: 86400, description: 'The maximum and default lifetime of a reservation, in seconds. Defaults to 15 minutes. *Scrip extension.*'}
        public_codes: {type: boolean, description: 'Marks the codes as public, so requests with a public key receive decline reasons. *Scrip extension.*'}
        claimable: {type: boolean, description: 'Whether each customer can claim one code in the customer portal. *Scrip extension.*'}
        ask_pin: {type: string, enum: [TYPED, ALWAYS, NEVER], description: 'When a card''s PIN is required. The default, `TYPED`, requires it unless a server or register sends `scanned`. *Scrip extension.*'}
        exclusive: {type: boolean, description: 'Prevents combining this campaign with other discounts in a request. Gift cards and points can still be used. *Scrip extension.*'}
        one_code_per_order: {type: boolean, description: 'Prevents an order from combining the discount codes of this campaign. A new campaign has it unless the project has the `voucherify` defaults. *Scrip extension.*'}
        in_store: {type: boolean, description: 'For a `PROMOTION`, whether the point of sale applies it automatically. Defaults to false. *Scrip extension.*'}
        automatic: {type: boolean, description: 'For a `PROMOTION`, whether Scrip selects its tiers for requests with `options.automatic_promotions`. Defaults to false. *Scrip extension.*'}
        sale: {type: boolean, description: 'For an automatic promotion, whether it sets the unit prices that all other offers start from. Its tiers must price each unit separately, and its rules cannot read the contents or totals of the cart. Defaults to false. *Scrip extension.*'}
        join_by: {type: string, format: date-time, description: 'The deadline for a customer''s first redemption. Customers who joined under a `duration_in_months` limit can renew after it. *Scrip extension.*'}
        archived: {type: boolean, description: 'Whether the campaign is hidden from the overview. *Scrip extension.*'}
        branch_ids: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The IDs or source IDs of the stores where the codes are valid. If empty, they are valid everywhere. *Scrip extension.*'}
        source_id: {type: string, maxLength: 255, description: 'Your own ID of the campaign, unique in the project. *Scrip extension.*'}
        display_name: {type: string, maxLength: 100, description: 'The customer-facing name of the campaign. *Scrip extension.*'}
        display_names: {type: object, additionalProperties: {type: string, maxLength: 100}, maxProperties: 24, description: 'Translations of `display_name`, keyed by language tag, such as `de` or `pt-BR`. An update replaces all of them. *Scrip extension.*'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        activity_duration_after_publishing: {type: string, maxLength: 64, description: 'How long a code is valid after assignment, as an ISO 8601 duration such as `P7D`.'}
        referral_program: {$ref: '#/components/schemas/ReferralProgram'}
        async_action_id: {type: string, description: 'The ID of the job that generates the codes. *Scrip extension.*'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: campaign}
        notices: {type: array, items: {type: string}, description: 'Warnings about how a change affects earlier redemptions, and about anything that still prevents redemption. *Scrip extension.*'}
    ValidityTimeframe:
      description: 'A recurring validity window, counted from the campaign''s start date.'
      type: object
      required: [duration, interval]
      properties:
        interval: {type: string, description: 'How often the window recurs, as an ISO 8601 duration such as `P1D`.'}
        duration: {type: string, description: 'The length of the window, as an ISO 8601 duration such as `PT1H`. Must be shorter than `interval`.'}
    ValidityHours:
      description: 'The valid hours of the day, in the campaign''s time zone.'
      type: object
      required: [daily]
      properties:
        daily: {type: array, items: {$ref: '#/components/schemas/DailyHours'}, description: 'The periods of the day in which the offer is valid.'}
    DailyHours:
      description: A time range within one day.
      type: object
      required: [expiration_time, start_time]
      properties:
        start_time: {type: string, description: 'The start time, such as `09:00`.'}
        expiration_time: {type: string, description: 'The end time, such as `17:30`. Use `00:00` for midnight.'}
        days_of_week: {type: array, items: {type: integer}, description: 'The days of the week, from 0 (Sunday) to 6 (Saturday). Defaults to every day.'}
    CampaignVoucher:
      description: 'The template for a campaign''s codes.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [DISCOUNT_VOUCHER, GIFT_VOUCHER, LOYALTY_CARD]}
        discount: {$ref: '#/components/schemas/Discount'}
        gift: {$ref: '#/components/schemas/Gift'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        redemption: {$ref: '#/components/schemas/RedemptionLimit'}
        code_config: {$ref: '#/components/schemas/CodeConfig'}
        is_referral_code: {type: boolean, description: '`true` if and only if the campaign is a `REFERRAL_PROGRAM`.'}
        holder_only: {type: boolean, description: 'Whether only the owner can redeem the code. If so, an unassigned code cannot be redeemed. *Scrip extension.*'}
        start_date: {type: string, format: date-time, description: 'If set, must match the campaign''s date.'}
        expiration_date: {type: string, format: date-time, description: 'If set, must match the campaign''s date.'}
    CampaignCreate:
      description: 'Request body of `POST /v1/campaigns`.'
      type: object
      required: [name]
      properties:
        name: {type: string}
        loyalty_tiers_expiration: {$ref: '#/components/schemas/TiersExpiration'}
        description: {type: string}
        campaign_type: {type: string, enum: [DISCOUNT_COUPONS, GIFT_VOUCHERS, LOYALTY_PROGRAM, PROMOTION, REFERRAL_PROGRAM]}
        type: {type: string, enum: [STATIC, AUTO_UPDATE, STANDALONE]}
        category: {type: string}
        category_id: {type: string, maxLength: 255, description: 'A category ID, as an alternative to `category`.'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        active: {type: boolean}
        vouchers_count: {type: integer, minimum: 0}
        voucher: {$ref: '#/components/schemas/CampaignVoucher'}
        promotion: {$ref: '#/components/schemas/PromotionTiers'}
        validation_rules: {type: array, items: {type: string}, description: 'At most one validation rule ID. You can assign more rules later.'}
        metadata: {type: object}
        limits: {type: array, maxItems: 16, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'Usage and budget limits. A redemption must satisfy all of them. *Scrip extension.*'}
        time_zone: {type: string, maxLength: 64, description: 'The IANA time zone for limit periods. Defaults to the project''s. *Scrip extension.*'}
        session_ttl_max: {type: integer, minimum: 1, maximum: 86400, description: 'The maximum and default lifetime of a reservation, in seconds. Defaults to 15 minutes. *Scrip extension.*'}
        public_codes: {type: boolean, description: 'Marks the codes as public, so requests with a public key receive decline reasons. *Scrip extension.*'}
        claimable: {type: boolean, description: 'Whether each customer can claim one code in the customer portal. *Scrip extension.*'}
        ask_pin: {type: string, enum: [TYPED, ALWAYS, NEVER], description: 'When a card''s PIN is required. The default, `TYPED`, requires it unless a server or register sends `scanned`. *Scrip extension.*'}
        exclusive: {type: boolean, description: 'Prevents combining this campaign with other discounts in a request. Gift cards and points can still be used. *Scrip extension.*'}
        one_code_per_order: {type: boolean, description: 'Prevents an order from combining the discount codes of this campaign. A new campaign has it unless the project has the `voucherify` defaults. *Scrip extension.*'}
        in_store: {type: boolean, description: 'For a `PROMOTION`, whether the point of sale applies it automatically. Defaults to false. *Scrip extension.*'}
        automatic: {type: boolean, description: 'For a `PROMOTION`, whether Scrip selects its tiers for requests with `options.automatic_promotions`. Defaults to false. *Scrip extension.*'}
        sale: {type: boolean, description: 'For an automatic promotion, whether it sets the unit prices that all other offers start from. Its tiers must price each unit separately, and its rules cannot read the contents or totals of the cart. Defaults to false. *Scrip extension.*'}
        join_by: {type: string, format: date-time, description: 'The deadline for a customer''s first redemption. Customers who joined under a `duration_in_months` limit can renew after it. *Scrip extension.*'}
        branch_ids: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The IDs or source IDs of the stores where the codes are valid. If empty, they are valid everywhere. *Scrip extension.*'}
        source_id: {type: string, maxLength: 255, description: 'Your own ID of the campaign, unique in the project. *Scrip extension.*'}
        display_name: {type: string, maxLength: 100, description: 'The customer-facing name of the campaign. *Scrip extension.*'}
        display_names: {type: object, additionalProperties: {type: string, maxLength: 100}, maxProperties: 24, description: 'Translations of `display_name`, keyed by language tag, such as `de` or `pt-BR`. An update replaces all of them. *Scrip extension.*'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        join_once: {type: boolean, description: 'Limits each customer to one code. Repeated assignments return the same code.'}
        use_voucher_metadata_schema: {type: boolean, description: 'Validates the campaign''s metadata against the voucher schema. Used only with Voucherify defaults, where it defaults to `true`.'}
        auto_join: {type: boolean, description: 'In a loyalty program, issues a card to any customer who earns points without one.'}
        referral_program: {$ref: '#/components/schemas/ReferralProgram'}
        activity_duration_after_publishing: {type: string, maxLength: 64, description: 'How long a code is valid after assignment, as an ISO 8601 duration such as `P7D`.'}
        draft: {type: boolean, description: 'Creates a draft, which allows only dry runs until it is enabled. *Scrip extension.*'}
    CampaignUpdate:
      description: 'Request body of `PUT /v1/campaigns/{id}`. `null` clears a field.'
      type: object
      properties:
        description: {type: [string, 'null']}
        loyalty_tiers_expiration: {oneOf: [{$ref: '#/components/schemas/TiersExpiration'}, {type: 'null'}]}
        category: {type: [string, 'null']}
        category_id: {type: [string, 'null'], maxLength: 255, description: 'A category ID, as an alternative to `category`.'}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        type: {type: string, enum: [STATIC, AUTO_UPDATE, STANDALONE]}
        metadata: {type: [object, 'null']}
        limits: {type: [array, 'null'], maxItems: 16, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'Replaces all of the campaign''s limits. *Scrip extension.*'}
        time_zone: {type: [string, 'null'], maxLength: 64}
        session_ttl_max: {type: [integer, 'null'], minimum: 1, maximum: 86400}
        public_codes: {type: [boolean, 'null']}
        claimable: {type: [boolean, 'null']}
        ask_pin: {type: string, enum: [TYPED, ALWAYS, NEVER]}
        exclusive: {type: [boolean, 'null'], description: 'Prevents combining this campaign with other discounts in a request. Gift cards and points can still be used. *Scrip extension.*'}
        one_code_per_order: {type: boolean, description: 'Prevents an order from combining the discount codes of this campaign. A new campaign has it unless the project has the `voucherify` defaults. *Scrip extension.*'}
        in_store: {type: [boolean, 'null'], description: 'For a `PROMOTION`, whether the point of sale applies it automatically. Defaults to false. *Scrip extension.*'}
        automatic: {type: [boolean, 'null'], description: 'For a `PROMOTION`, whether Scrip selects its tiers for requests with `options.automatic_promotions`. Defaults to false. *Scrip extension.*'}
        sale: {type: [boolean, 'null'], description: 'For an automatic promotion, whether it sets the unit prices that all other offers start from. Its tiers must price each unit separately, and its rules cannot read the contents or totals of the cart. Defaults to false. *Scrip extension.*'}
        join_by: {type: [string, 'null'], format: date-time, description: 'The deadline for a customer''s first redemption. Customers who joined under a `duration_in_months` limit can renew after it. *Scrip extension.*'}
        archived: {type: [boolean, 'null'], description: 'Hides an ended or disabled campaign from the overview. Reopening the campaign clears it. *Scrip extension.*'}
        end_now: {type: boolean, description: 'Sets `expiration_date` to the current time, unless it has passed. The campaign must have started. *Scrip extension.*'}
        branch_ids: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The IDs or source IDs of the stores where the codes are valid. If empty, they are valid everywhere. *Scrip extension.*'}
        source_id: {type: [string, 'null'], maxLength: 255, description: 'Your own ID of the campaign, unique in the project. *Scrip extension.*'}
        display_name: {type: [string, 'null'], maxLength: 100, description: 'The customer-facing name of the campaign. *Scrip extension.*'}
        display_names: {type: [object, 'null'], additionalProperties: {type: string, maxLength: 100}, maxProperties: 24, description: 'Translations of `display_name`, keyed by language tag, such as `de` or `pt-BR`. An update replaces all of them. *Scrip extension.*'}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        auto_join: {type: boolean}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard', description: 'Alias of `voucher.loyalty_card`.'}
        join_once: {type: boolean}
        promotion: {type: object, description: 'Read-only. You can send back the current tiers. To change one, use `PUT /v1/promotions/tiers/{id}`.'}
        activity_duration_after_publishing: {type: [string, 'null'], maxLength: 64, description: 'How long a code is valid after assignment, as an ISO 8601 duration such as `P7D`.'}
        referral_program: {$ref: '#/components/schemas/ReferralProgram', description: 'Immutable. You can send back all or part of the current value, but a different value is rejected.'}
        validation_rules: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The complete new list of validation rule IDs.'}
        name: {type: string, description: 'Renames the campaign. Requests that use the previous name no longer find it.'}
        campaign_type: {type: string, description: 'Immutable. You can send back all or part of the current value, but a different value is rejected.'}
        active: {type: boolean, description: 'Immutable. You can send back all or part of the current value, but a different value is rejected.'}
        validation_rules_assignments: {type: object, description: 'Must match the current assignments. To change them, use the rule assignment endpoints.'}
        voucher: {$ref: '#/components/schemas/CampaignVoucher', description: 'The new discount and usage limits. They also apply to existing codes that do not override them. Existing cards keep their original values.'}
        updated_at: {type: string, format: date-time, description: 'The timestamp of the version that you retrieved. If the request would overwrite a later change to the limits, discount or dates, it fails with `outdated_copy`.'}
        created_at: {type: string, format: date-time, description: 'Marks the request as a retrieved copy. Without `updated_at`, the copy is assumed to predate all updates.'}
    PromotionTier:
      description: An offer that applies without a code.
      type: object
      required: [action, active, banner, campaign_id, category_id, hierarchy, id, metadata, name, object]
      properties:
        id: {type: string, description: 'The ID of the promotion tier.'}
        name: {type: string, description: 'The display name.'}
        banner: {type: string, description: 'The text to show to shoppers.'}
        action: {$ref: '#/components/schemas/PromotionAction'}
        metadata: {type: object, description: 'Your own key-value data.'}
        hierarchy: {type: integer, description: 'The tier''s position in its campaign, starting at 1.'}
        campaign_id: {type: string, description: 'The ID of the campaign.'}
        campaign: {$ref: '#/components/schemas/PromotionCampaign'}
        category: {type: string, description: 'The name of the category that stacking rules use.'}
        category_id: {type: [string, 'null'], description: 'The ID of the category, if one exists with that name.'}
        active: {type: boolean, description: 'Whether it is enabled.'}
        start_date: {type: string, format: date-time, description: 'When it becomes valid.'}
        expiration_date: {type: string, format: date-time, description: 'When it expires.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        limits: {type: array, maxItems: 6, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'Limits for this tier only, with the scope `per_code` or `per_customer_per_code`. *Scrip extension.*'}
        summary: {$ref: '#/components/schemas/PromotionSummary'}
        validation_rule_assignments: {$ref: '#/components/schemas/Assignments'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        updated_at: {type: string, format: date-time, description: 'When it was last changed.'}
        object: {type: string, const: promotion_tier, description: 'The type of this object.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}, description: 'The categories that stacking rules use.'}
        notices: {type: array, items: {type: string}, description: 'Warnings about the request, such as a limiting field that was ignored. *Scrip extension.*'}
    PromotionAction:
      description: The benefit that a tier grants.
      type: object
      properties:
        discount: {$ref: '#/components/schemas/Discount'}
    PromotionCampaign:
      description: The campaign that a tier belongs to.
      type: object
      required: [active, id, object]
      properties:
        id: {type: string, description: 'The ID of the campaign.'}
        start_date: {type: string, format: date-time, description: 'When it becomes valid.'}
        expiration_date: {type: string, format: date-time, description: 'When it expires.'}
        active: {type: boolean, description: 'Whether it is enabled.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        object: {type: string, const: campaign, description: 'The type of this object.'}
    PromotionSummary:
      description: Lifetime statistics for a tier.
      type: object
      required: [redemptions]
      properties:
        redemptions: {$ref: '#/components/schemas/PromotionRedemptions'}
        orders: {$ref: '#/components/schemas/PromotionOrders'}
    PromotionRedemptions:
      description: 'A tier''s redemption count, excluding those rolled back.'
      type: object
      required: [total_redeemed]
      properties:
        total_redeemed: {type: integer, description: 'The number of redemptions.'}
    PromotionOrders:
      description: 'A tier''s discount totals, in minor units.'
      type: object
      required: [total_discount_amount]
      properties:
        total_discount_amount: {type: integer, description: 'The discounts granted, in minor units.'}
    PromotionTierCreate:
      description: 'Request body of `POST /v1/promotions/{campaignId}/tiers`.'
      type: object
      required: [action, name]
      properties:
        name: {type: string, maxLength: 255}
        banner: {type: string}
        action: {$ref: '#/components/schemas/PromotionAction'}
        metadata: {type: object}
        hierarchy: {type: integer, minimum: 1, description: 'The tier''s position. Defaults to last.'}
        category: {type: string, maxLength: 255}
        category_id: {type: string, maxLength: 255, description: 'A category ID, as an alternative to `category`.'}
        active: {type: boolean}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        limits: {type: array, maxItems: 6, items: {$ref: '#/components/schemas/CampaignLimit'}, description: 'Limits for this tier only, with the scope `per_code` or `per_customer_per_code`. *Scrip extension.*'}
        validation_rules: {type: array, items: {type: string}, description: 'The ID of a validation rule that applies in addition to the campaign''s rules.'}
    PromotionTierUpdate:
      description: 'Parameters for updating a tier. Each field that you send is replaced entirely, except a discount of the same type, which is merged. `null` clears a field.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        updated_at: {type: string, format: date-time, description: 'The timestamp of the version that you retrieved. If the request would overwrite a later change, it fails with `outdated_copy`.'}
        created_at: {type: string, format: date-time, description: 'Marks the request as a retrieved copy. Without `updated_at`, the copy is assumed to predate all updates.'}
        banner: {type: [string, 'null']}
        action: {$ref: '#/components/schemas/PromotionAction'}
        metadata: {type: [object, 'null']}
        hierarchy: {type: integer, minimum: 1}
        category: {type: [string, 'null'], maxLength: 255}
        category_id: {type: [string, 'null'], maxLength: 255, description: 'A category ID, as an alternative to `category`.'}
        active: {type: boolean}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        limits: {type: [array, 'null'], maxItems: 6, items: {$ref: '#/components/schemas/CampaignLimit'}, description: '*Scrip extension.*'}
        validation_rules: {type: [array, 'null'], items: {type: string, maxLength: 255}, description: 'The ID of the directly assigned validation rule. An empty list removes it.'}
    PromotionTiers:
      description: 'The initial tiers of a `PROMOTION` campaign.'
      type: object
      properties:
        tiers: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/PromotionTierCreate'}}
    CampaignTiers:
      description: 'All tiers of a campaign, sorted by `hierarchy`.'
      type: object
      required: [data_ref, has_more, object, tiers, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: tiers}
        tiers: {type: array, items: {$ref: '#/components/schemas/PromotionTier'}}
        total: {type: integer}
        has_more: {type: boolean}
    PromotionTierList:
      description: A page of results.
      type: object
      required: [object, data_ref, tiers, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: tiers}
        tiers: {type: array, items: {$ref: '#/components/schemas/PromotionTier'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    PromotionStack:
      description: A list of tiers that are redeemed together under one ID.
      type: object
      required: [campaign_id, categories, category_id, id, name, object, tiers]
      properties:
        id: {type: string}
        name: {type: string}
        tiers: {$ref: '#/components/schemas/StackTiers'}
        campaign_id: {type: string}
        category_id: {type: [string, 'null'], description: 'Always `null`. Categories are set on the tiers.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}, description: 'Always empty.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: promotion_stack}
    StackTiers:
      description: The tiers of a stack, in the order in which they are applied.
      type: object
      required: [ids]
      properties:
        ids: {type: array, minItems: 2, maxItems: 30, items: {type: string}, description: 'The IDs of tiers in the campaign.'}
        hierarchy_mode: {type: string, enum: [MANUAL]}
    PromotionStackCreate:
      description: 'Request body of `POST /v1/promotions/{campaignId}/stacks`.'
      type: object
      required: [name, tiers]
      properties:
        name: {type: string, maxLength: 255}
        tiers: {$ref: '#/components/schemas/StackTiers'}
    PromotionStackUpdate:
      description: Parameters for updating a stack. Each field that you send is replaced entirely.
      type: object
      properties:
        name: {type: string, maxLength: 255}
        tiers: {$ref: '#/components/schemas/StackTiers'}
    PromotionStackList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/PromotionStack'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    PricesRequest:
      description: The products of a page as an order with 1 to 200 lines, and the customer who views it.
      type: object
      required: [order]
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        metadata: {type: object, description: 'Your own key-value data, which rules can read.'}
        identifiers: {type: object, additionalProperties: {type: string}, description: 'Values for `per_identifier` limits, such as a device ID.'}
    Prices:
      description: The prices of a page.
      type: object
      required: [object, data_ref, data, total]
      properties:
        object: {type: string, description: 'Always `list`.'}
        data_ref: {type: string, description: 'Always `data`.'}
        data: {type: array, items: {$ref: '#/components/schemas/Price'}, description: 'One entry for each line of the request, in the same order.'}
        total: {type: integer, description: 'The number of entries.'}
    Price:
      description: The price of one unit, in minor units.
      type: object
      required: [price, sale_price]
      properties:
        price: {type: integer, description: 'The list price, from the line or else the catalog.'}
        sale_price: {type: integer, description: 'The price after the best sale. Equals `price` if there is none.'}
    QualificationRequest:
      description: The order, customer and criteria for finding offers.
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        metadata: {type: object, description: 'Your own key-value data.'}
        tracking_id: {type: string, description: 'Your own reference for the request or visitor.'}
        identifiers: {type: object, additionalProperties: {type: string}, description: 'Values for `per_identifier` limits, such as a device ID.'}
        scenario: {type: string, enum: [ALL, CUSTOMER_WALLET, AUDIENCE_ONLY, PRODUCTS, PRODUCTS_DISCOUNT, PROMOTION_STACKS, PRODUCTS_BY_CUSTOMER, PRODUCTS_DISCOUNT_BY_CUSTOMER, CAMPAIGNS], description: 'Which offers to consider. `CUSTOMER_WALLET` has only the customer''s own codes, `AUDIENCE_ONLY` ignores the order, and the `PRODUCTS` scenarios select offers that concern its line items.'}
        options: {$ref: '#/components/schemas/QualificationOptions'}
    QualificationOptions:
      description: Pagination, filtering and sorting options.
      type: object
      properties:
        limit: {type: integer, minimum: 0, default: 5, description: 'The page size. Values above 50 are treated as 50.'}
        starting_after: {type: string, description: 'The `more_starting_after` value from the previous page.'}
        filters: {type: object, description: 'Conditions on `campaign_id`, `campaign_type`, `code`, `resource_id`, `resource_type` and `voucher_type`.'}
        sorting_rule: {type: string, enum: [BEST_DEAL, LEAST_DEAL, DEFAULT], description: 'The sort order. Defaults to `BEST_DEAL`. `DEFAULT` sorts newest first.'}
    Qualification:
      description: The offers for which an order and customer are eligible.
      type: object
      required: [redeemables, stacking_rules]
      properties:
        redeemables: {$ref: '#/components/schemas/QualifiedList'}
        near_redeemables: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/NearRedeemable'}, description: 'Offers that a higher order amount would unlock, closest first. *Scrip extension.*'}
        tracking_id: {type: string, description: 'Your own reference for the request or visitor.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        stacking_rules: {$ref: '#/components/schemas/StackingRules'}
        as_of: {type: string, format: date-time, description: 'The time that the response reflects. *Scrip extension.*'}
    QualifiedList:
      description: A page of offers.
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, const: list, description: 'The type of this object.'}
        data_ref: {type: string, const: data, description: 'The name of the field that has the entries.'}
        data: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/Qualified'}, description: 'The entries.'}
        total: {type: integer, description: 'The number of entries.'}
        has_more: {type: boolean, description: 'Whether more entries follow.'}
        more_starting_after: {type: string, description: 'An opaque value to pass as `starting_after` for the next page.'}
    Qualified:
      description: 'An eligible offer: a voucher, a promotion tier or stack, or a campaign whose codes would apply.'
      type: object
      required: [created_at, id, metadata, object, result, validation_rules_assignments]
      properties:
        id: {type: string, description: 'The code, or the ID of the campaign, promotion tier or stack.'}
        object: {type: string, enum: [voucher, campaign, promotion_tier, promotion_stack], description: 'The type of offer. Gift and loyalty cards are vouchers.'}
        code: {type: string, description: 'For vouchers, the same as `id`.'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        name: {type: string, description: 'The display name.'}
        banner: {type: string, description: 'The text to show to shoppers.'}
        campaign_id: {type: string, description: 'The ID of the campaign.'}
        campaign_name: {type: string, description: 'The name of the campaign.'}
        hierarchy: {type: integer, description: 'The position of a promotion tier in its campaign.'}
        category: {type: string, description: 'The name of the category that stacking rules use.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        result: {$ref: '#/components/schemas/ResultDetails'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        validation_rules_assignments: {$ref: '#/components/schemas/Assignments'}
    ChangeOptions:
      description: Options that control how a change is priced.
      type: object
      properties:
        automatic_promotions: {type: boolean, description: 'Lets new promotions apply to the added units. Promotions on the order stay either way.'}
        unavailable_gifts: {type: array, maxItems: 100, items: {type: string, maxLength: 255}, description: 'Products and SKUs, by ID or source ID, that automatic promotions must not add. The order keeps the gifts that it has.'}
    AppliedOffer:
      description: A promotion, code or card that a request applied to its order.
      type: object
      required: [id, object, level, amount]
      properties:
        id: {type: string, description: 'The ID of a promotion tier, or a code.'}
        object: {type: string, enum: [promotion_tier, voucher], description: 'The type of the offer.'}
        name: {type: string, description: 'The name of a promotion tier.'}
        display_name: {type: string, description: 'The current customer-facing name of its campaign, translated by `Accept-Language`. Absent if the campaign has none.'}
        automatic: {type: boolean, description: 'Whether Scrip selected it.'}
        sale: {type: boolean, description: 'Whether it is a sale, which applies before all other offers.'}
        level: {type: string, enum: [ITEM, ORDER, PAYMENT], description: 'What it applies to. Only `ITEM` offers appear in the `adjustments` of lines.'}
        amount: {type: integer, description: 'The amount in minor units, including the value of added free units.'}
        points: {type: integer, description: 'The points that a loyalty card spends.'}
    Adjustment:
      description: The discount of one offer on a line.
      type: object
      required: [offer, quantity, amount]
      properties:
        offer: {type: string, description: 'The `id` of an entry in the order''s `offers`.'}
        quantity: {type: integer, description: 'The number of discounted units.'}
        amount: {type: integer, description: 'The discount on those units together, in minor units.'}
    ExplainedPromotion:
      description: The result of one automatic promotion.
      type: object
      required: [id, name, campaign_id, applied, amount]
      properties:
        id: {type: string, description: 'The ID of the promotion tier.'}
        name: {type: string, description: 'The name of the tier.'}
        campaign_id: {type: string, description: 'The ID of its campaign.'}
        applied: {type: boolean, description: 'Whether it was selected.'}
        amount: {type: integer, description: 'Its discount in minor units, or 0.'}
        price_list: {type: string, description: 'The name of the price list that has it as a row, while that plan is stored.'}
        reason: {type: string, enum: [ineligible, exhausted, better_tier, outbid, excluded, limit, no_effect], description: 'Why it was not selected.'}
        key: {type: string, description: 'The error key of an ineligible promotion.'}
        details: {type: string, description: 'The details of that error.'}
        lacks: {$ref: '#/components/schemas/Lacks'}
        lines: {type: array, items: {type: integer}, description: 'The indexes of the lines that an item promotion matches.'}
        lost_to: {type: array, items: {type: string}, description: 'The IDs of the tiers that applied in its place.'}
    NearRedeemable:
      description: An offer for which the order does not qualify yet.
      type: object
      required: [id, message, missing_amount, object]
      properties:
        id: {type: string, description: 'The code, or the ID of the campaign, promotion tier or stack.'}
        object: {type: string, description: 'The type of offer. Gift and loyalty cards are vouchers.'}
        name: {type: string, description: 'The display name.'}
        banner: {type: string, description: 'The text to show to shoppers.'}
        campaign_id: {type: string, description: 'The ID of the campaign.'}
        discount: {$ref: '#/components/schemas/Discount'}
        missing_amount: {type: integer, description: 'The difference to the minimum, in minor units. For a minimum on `order.total_amount`, it is an amount after discounts.'}
        message: {type: string, description: 'The missing amount as text, such as "12.00 more".'}
    PromotionValidationRequest:
      description: The order and customer to find promotions for. All other validation fields are also accepted.
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        metadata: {type: object}
        tracking_id: {type: string}
        identifiers: {type: object, additionalProperties: {type: string}}
    PromotionValidation:
      description: The promotions that currently apply to an order, best first.
      type: object
      required: [promotions, valid]
      properties:
        valid: {type: boolean}
        promotions: {type: array, items: {$ref: '#/components/schemas/PromotionOffer'}}
        tracking_id: {type: string}
        as_of: {type: string, format: date-time, description: 'The time that the response reflects. *Scrip extension.*'}
        automatic_promotions: {type: boolean, description: 'Set by `POST /v1/till/promotions` if the request has this option and an `automatic` campaign is eligible. `promotions` then omits such campaigns: validate and redeem with the options `automatic_promotions` and `in_store`. *Scrip extension.*'}
    TierValidation:
      description: 'Whether a tier applies. If it does not, `order` is omitted and `error` has the reason.'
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
      description: An applicable tier, and the order with only that tier applied.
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
      description: Conditions that orders and redemptions must meet wherever the rule is assigned.
      type: object
      required: [id, name, rules, applicable_to, type, context_type, assignments_count, created_at, object]
      properties:
        id: {type: string}
        name: {type: [string, 'null']}
        rules: {type: object, description: 'The conditions by key, and the `logic` expression that combines them.'}
        bundle_rules: {type: 'null'}
        error: {$ref: '#/components/schemas/RuleError'}
        applicable_to: {$ref: '#/components/schemas/RuleTargets'}
        type: {type: string, enum: [expression, basic, advanced, complex], description: 'Has no effect.'}
        context_type: {type: string}
        assignments_count: {type: integer, minimum: 0, description: 'The number of campaigns, vouchers and promotion tiers that use the rule.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: validation_rules}
        notices: {type: array, items: {type: string}, description: 'Warnings about the request, such as a limiting field that was ignored. *Scrip extension.*'}
    RuleError:
      description: 'The customer-facing message for a failed rule, returned in the error''s `details`.'
      type: object
      properties:
        message: {type: string}
        messages: {type: object, additionalProperties: {type: string}, description: 'Translations keyed by language tag, such as `de` or `pt-BR`, and selected by `Accept-Language`. *Scrip extension.*'}
    RuleTargets:
      description: 'The items that discounts with this rule apply to. Each element is a `RuleTarget`.'
      type: object
      required: [excluded, included, included_all]
      properties:
        excluded: {type: array, items: {type: object}}
        included: {type: array, items: {type: object}}
        included_all: {type: boolean}
    RuleTargetsAsked:
      description: 'The items that discounts with this rule apply to. If `included` is omitted, all items are included.'
      type: object
      properties:
        included_all: {type: boolean, description: 'Also includes items that are not listed in `included`.'}
        included: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/RuleTarget'}}
        excluded: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/RuleTarget'}}
    RuleTarget:
      description: A product, SKU or collection, and the units to discount.
      type: object
      properties:
        object: {type: string, enum: [product, sku, products_collection]}
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255}
        effect: {type: string, enum: [APPLY_TO_EVERY, APPLY_TO_CHEAPEST, APPLY_TO_MOST_EXPENSIVE, APPLY_FROM_CHEAPEST, APPLY_FROM_MOST_EXPENSIVE]}
        quantity_limit: {type: integer, minimum: 1, description: 'The maximum number of discounted units per line.'}
        aggregated_quantity_limit: {type: integer, minimum: 1, description: 'The maximum number of discounted units across all matching lines.'}
        repeat: {type: integer, description: 'Values above 1 are rejected.'}
        target: {type: string, enum: [ITEM]}
        strict: {type: boolean, description: 'Has no effect.'}
    ValidationRuleCreate:
      description: 'Parameters for creating a validation rule. Requires `rules`, items in `applicable_to`, or both.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        rules: {type: object, description: 'The conditions by key, and the `logic` expression that combines them. A condition on an amount can list `amounts` for other currencies, each with `currency` and `conditions`. See `docs/concepts/rules.md`.'}
        error: {$ref: '#/components/schemas/RuleError'}
        applicable_to: {$ref: '#/components/schemas/RuleTargetsAsked'}
        type: {type: string, enum: [expression, basic, advanced, complex], description: 'Has no effect.'}
        context_type: {type: string, maxLength: 255, description: '`global`, or a string that starts with `campaign` or `voucher`. Informational only.'}
    ValidationRuleUpdate:
      description: 'Parameters for updating a validation rule. Omitted fields are unchanged, and `rules` is replaced entirely.'
      type: object
      properties:
        name: {type: [string, 'null'], maxLength: 255}
        updated_at: {type: string, format: date-time, description: 'The timestamp of the version that you retrieved. If the request would overwrite a later change, it fails with `outdated_copy`.'}
        created_at: {type: string, format: date-time, description: 'Marks the request as a retrieved copy. Without `updated_at`, the copy is assumed to predate all updates.'}
        rules: {type: [object, 'null'], description: 'The new conditions. Cannot be `null`.'}
        error: {oneOf: [{$ref: '#/components/schemas/RuleError'}, {type: 'null'}]}
        applicable_to: {$ref: '#/components/schemas/RuleTargetsAsked'}
        type: {type: string, enum: [expression, basic, advanced, complex], description: 'Has no effect.'}
        context_type: {type: string, maxLength: 255, description: '`global`, or a string that starts with `campaign` or `voucher`. Informational only.'}
    ValidationRuleTest:
      description: 'Request body of `POST /v1/validation-rules/{id}/test`.'
      type: object
      properties:
        rules: {type: object, description: 'Draft conditions to test. Defaults to the saved conditions.'}
        error: {$ref: '#/components/schemas/RuleError'}
        samples: {type: array, items: {$ref: '#/components/schemas/RuleSample'}, description: 'Up to 100 sample orders.'}
        last: {type: integer, minimum: 0, description: 'The number of recent redemptions to test against, up to 100.'}
    RuleSample:
      description: Sample redemption data for testing a rule.
      type: object
      properties:
        order: {$ref: '#/components/schemas/Order'}
        customer: {$ref: '#/components/schemas/Customer'}
        metadata: {type: object}
        now: {type: string, format: date-time, description: 'The time to simulate. Defaults to now.'}
    RuleValidation:
      description: Whether an order passes a validation rule.
      type: object
      required: [valid, rule_id, applicable_to]
      properties:
        valid: {type: boolean}
        rule_id: {type: string}
        applicable_to: {$ref: '#/components/schemas/DiscountTargets', description: 'Always empty. Targets are defined on the discount.'}
        key: {type: string, description: 'The error key, if the rule failed. *Scrip extension.*'}
        details: {type: string}
    ValidationRuleTested:
      description: The test results for all orders.
      type: object
      required: [object, total, passed, data]
      properties:
        object: {type: string, const: validation_rule_test}
        total: {type: integer, minimum: 0}
        passed: {type: integer, minimum: 0}
        data: {type: array, items: {$ref: '#/components/schemas/RuleTestResult'}}
    RuleTestResult:
      description: The result for one order, including each condition.
      type: object
      required: [valid, checks]
      properties:
        redemption_id: {type: string, description: 'The redemption that the order was taken from.'}
        valid: {type: boolean}
        key: {type: string, description: 'The error key, if the rule failed.'}
        details: {type: string, description: 'The message that the customer would see.'}
        rule_key: {type: string, description: 'The key of the condition that failed.'}
        checks: {type: array, items: {$ref: '#/components/schemas/ExplainCheck'}}
    ValidationRuleAssign:
      description: 'The object to assign a rule to. Specify one of `related_object_id`, `voucher`, `campaign` or `promotion_tier`.'
      type: object
      properties:
        related_object_type: {type: string, enum: [campaign, voucher, promotion_tier], default: voucher}
        related_object_id: {type: string, maxLength: 255, description: 'An object ID, campaign name or voucher code.'}
        voucher: {type: string, maxLength: 255, description: 'The code or ID of a voucher.'}
        campaign: {type: string, maxLength: 255, description: 'The ID or name of a campaign.'}
        promotion_tier: {type: string, maxLength: 255, description: 'The ID of a promotion tier.'}
    RuleAssignment:
      description: The assignment of a validation rule to an object.
      type: object
      required: [id, rule_id, related_object_id, related_object_type, created_at, object]
      properties:
        id: {type: string}
        rule_id: {type: string}
        related_object_id: {type: string}
        related_object_type: {type: string, enum: [campaign, voucher, promotion_tier]}
        created_at: {type: string, format: date-time}
        object: {type: string, const: validation_rules_assignment}
        notice: {type: string, description: 'A warning that the new assignment keeps the offer from working. *Scrip extension.*'}
    ValidationRuleList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ValidationRule'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    RuleAssignmentList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/RuleAssignment'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    Product:
      description: A product in your catalog. Its variants are SKUs.
      type: object
      required: [id, source_id, name, price, attributes, metadata, image_url, created_at, object]
      properties:
        id: {type: string}
        source_id: {type: [string, 'null']}
        name: {type: [string, 'null']}
        price: {type: [integer, 'null'], minimum: 0, description: 'The unit price, in minor units.'}
        min_price: {type: integer, minimum: 1, description: 'The unit price below which no discount takes the product, in minor units of the project''s currency. *Scrip extension.*'}
        attributes: {type: array, items: {type: string}, description: 'The attribute names of the product''s SKUs.'}
        metadata: {type: object}
        image_url: {type: [string, 'null']}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: product}
        skus: {$ref: '#/components/schemas/SKUsOfProduct'}
        gift_card: {$ref: '#/components/schemas/ProductGiftCard'}
        barcodes: {type: array, items: {type: string}, description: 'The barcodes found in `metadata`, under keys such as `barcode`, `EAN` or `Variant Barcode`. *Scrip extension.*'}
        variant_of: {type: string, description: 'The handle or parent ID that the imported variants of one product share, found in `metadata`. *Scrip extension.*'}
    ProductGiftCard:
      description: 'Makes the product a gift card that is issued when the order is paid. The line item''s `metadata.gift_card` sets the recipient and delivery time. *Scrip extension.*'
      type: object
      required: [campaign, min_amount, max_amount]
      properties:
        campaign: {type: string, maxLength: 255, description: 'The ID or name of a gift card campaign. Responses contain the ID.'}
        min_amount: {type: integer, minimum: 1, description: 'The minimum value of a card, in the campaign''s currency.'}
        max_amount: {type: integer, minimum: 1}
    SoldCard:
      description: A gift card sold in an order.
      type: object
      required: [number, order_id, status, campaign_id, amount, currency, channel, object]
      properties:
        number: {type: integer, minimum: 1, description: 'The card''s stable sequence number within the order.'}
        order_id: {type: string}
        line: {type: integer, minimum: 0, description: 'The index of the line item. Omitted if the line was removed.'}
        status: {type: string, enum: [PENDING, SCHEDULED, DELIVERED, ENDED, FAILED]}
        campaign_id: {type: string}
        amount: {type: integer}
        currency: {type: string}
        channel: {type: string, enum: [mail, page, event]}
        deliver_at: {type: string, format: date-time}
        voucher_id: {type: string}
        code: {type: string}
        page_url: {type: string, description: 'The URL of the printable gift card. Requires no authentication.'}
        taken_back: {type: integer, description: 'The unspent balance that was removed on cancellation.'}
        error: {type: string, description: 'Why the card could not be created or, if it is `DELIVERED`, why its email has not been sent.'}
        object: {type: string, const: sold_gift_card}
    Automations:
      description: 'A project''s automations. Disabled automations are `null`.'
      type: object
      required: [consent, messages_an_hour, hour, language, birthday, after_order, absence, balance_ends, points_end, code_ends, budget, object]
      properties:
        consent: {type: [string, 'null'], description: 'The consent that these messages require and that the unsubscribe link withdraws.'}
        messages_an_hour: {type: integer, description: 'The maximum number of messages per hour across all automations.'}
        hour: {type: integer, description: 'The hour of the daily check for birthdays, inactivity and expirations, in the project''s time zone.'}
        language: {type: string, description: 'The email language for customers without `metadata.language`.'}
        birthday: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        after_order: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        absence: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        balance_ends: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        points_end: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        code_ends: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        budget: {oneOf: [{$ref: '#/components/schemas/Automation'}, {type: 'null'}]}
        object: {type: string, const: automations}
    Automation:
      description: An enabled automation.
      type: object
      required: [days, channel, since]
      properties:
        campaign: {type: string, description: 'The ID of the campaign that supplies the codes.'}
        days: {type: integer}
        channel: {type: string, enum: [mail, event]}
        since: {type: string, format: date-time, description: 'When the automation was enabled. Earlier triggers are ignored.'}
        error: {type: string, description: 'The reason for the most recent failure to assign a code.'}
        error_at: {type: string, format: date-time}
    AutomationsUpdate:
      description: 'The automations to update. Omitted fields are unchanged, and `null` disables an automation.'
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
      description: The complete configuration of one automation.
      type: object
      properties:
        campaign: {type: string, maxLength: 255, description: 'For `birthday`, `after_order` and `absence`, the ID or name of the campaign that supplies the codes.'}
        days: {type: integer, minimum: 0, maximum: 3650, description: 'The number of days after an order, without an order, or before the last valid day.'}
        channel: {type: string, enum: [mail, event], description: 'The delivery channel. Defaults to `mail`.'}
    SoldCardList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SoldCard'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    CardActivation:
      description: 'Request body of `POST /v1/vouchers/{code}/activation`.'
      type: object
      required: [amount, source_id]
      properties:
        amount: {type: integer, minimum: 1}
        source_id: {type: string, maxLength: 200, description: 'Your identifier for the sale, such as a receipt number. Repeating it does not activate a card again.'}
    CardTopUp:
      description: 'Request body of `POST /v1/vouchers/{code}/top-ups`.'
      type: object
      required: [amount, source_id]
      properties:
        amount: {type: integer, minimum: 1}
        source_id: {type: string, maxLength: 200, description: 'Your identifier for the sale, such as a receipt number. Repeating it does not add the amount again.'}
    SKUsOfProduct:
      description: The first 500 SKUs of a product.
      type: object
      required: [object, data_ref, data, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SKU'}}
        total: {type: integer, minimum: 0}
    SKU:
      description: A variant of a product.
      type: object
      required: [id, source_id, product_id, sku, price, currency, attributes, image_url, metadata, created_at, object]
      properties:
        id: {type: string}
        source_id: {type: [string, 'null']}
        product_id: {type: string}
        sku: {type: [string, 'null'], description: 'The name of the SKU.'}
        price: {type: [integer, 'null'], minimum: 0, description: 'The unit price, in minor units. Defaults to the product''s price.'}
        min_price: {type: integer, minimum: 1, description: 'Replaces the product''s `min_price`, and is in the SKU''s currency. *Scrip extension.*'}
        currency: {type: [string, 'null']}
        attributes: {type: object}
        image_url: {type: [string, 'null']}
        metadata: {type: object}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: sku}
        product: {$ref: '#/components/schemas/Product'}
        barcodes: {type: array, items: {type: string}, description: 'The barcodes found in `metadata`, under keys such as `barcode`, `EAN` or `Variant Barcode`. *Scrip extension.*'}
    ProductPut:
      description: 'Parameters for creating or updating a product. Omitted fields are unchanged, and `null` clears a field or metadata key.'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The product to update. An unknown ID is used as `source_id` if the request has none.'}
        source_id: {type: string, maxLength: 255, description: 'Your identifier for the product.'}
        name: {type: [string, 'null'], maxLength: 1024}
        price: {type: [integer, 'null'], minimum: 0}
        min_price: {type: [integer, 'null'], minimum: 0, description: 'The unit price below which no discount goes. `null` or 0 removes it. *Scrip extension.*'}
        currency: {type: string, description: 'Must match the project''s currency.'}
        attributes: {type: [array, 'null'], items: {type: string, maxLength: 255}, maxItems: 500}
        gift_card: {oneOf: [{$ref: '#/components/schemas/ProductGiftCard'}, {type: 'null'}]}
        metadata: {type: [object, 'null']}
        image_url: {type: [string, 'null'], maxLength: 1024}
    SKUPut:
      description: 'Parameters for creating or updating a SKU. Omitted fields are unchanged, and `null` clears a field or metadata key.'
      type: object
      properties:
        id: {type: string, maxLength: 255}
        source_id: {type: string, maxLength: 255}
        sku: {type: [string, 'null'], maxLength: 1024}
        price: {type: [integer, 'null'], minimum: 0}
        min_price: {type: [integer, 'null'], minimum: 0, description: 'The unit price below which no discount goes. `null` or 0 removes it. *Scrip extension.*'}
        currency: {type: [string, 'null']}
        attributes: {type: [object, 'null']}
        image_url: {type: [string, 'null'], maxLength: 1024}
        metadata: {type: [object, 'null']}
    ProductCollectionUpdate:
      description: 'The collection fields to update. `products` replaces the list of a `STATIC` collection; an empty list removes all products. `type` is immutable, but you can send back its current value.'
      type: object
      properties:
        name: {type: string, maxLength: 255}
        filter: {type: object}
        type: {type: string, enum: [STATIC, AUTO_UPDATE]}
        products: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/CollectionItem'}}
    ProductCollection:
      description: A set of products and SKUs that discounts and rules can target.
      type: object
      required: [id, name, type, created_at, object]
      properties:
        updated_at: {type: string, format: date-time}
        id: {type: string}
        name: {type: string}
        type: {type: string, enum: [STATIC, AUTO_UPDATE]}
        products: {type: array, items: {$ref: '#/components/schemas/CollectionItem'}}
        filter: {type: object, description: 'Conditions on product fields. See `docs/guides/customers-and-products.md`.'}
        created_at: {type: string, format: date-time}
        object: {type: string, const: products_collection}
        notices: {type: array, items: {type: string}, description: 'Warnings about the request that produced this response. They are not stored.'}
    CollectionItem:
      description: A reference to a product or SKU.
      type: object
      required: [id, object]
      properties:
        id: {type: string, maxLength: 255}
        product_id: {type: string, maxLength: 255, description: 'For a SKU, the ID of its product.'}
        object: {type: string, enum: [product, sku]}
    ProductCollectionCreate:
      description: 'Parameters for creating a collection. Specify `products` or `filter`.'
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 255}
        type: {type: string, enum: [STATIC, AUTO_UPDATE], default: STATIC}
        products: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/CollectionItem'}}
        filter: {type: object, description: 'Conditions on product fields. See `docs/guides/customers-and-products.md`.'}
    CollectionProductList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {oneOf: [{$ref: '#/components/schemas/Product'}, {$ref: '#/components/schemas/SKU'}]}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    ProductList:
      description: A page of results.
      type: object
      required: [object, data_ref, products, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: products}
        products: {type: array, items: {$ref: '#/components/schemas/Product'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    SKUList:
      description: A page of results.
      type: object
      required: [object, data_ref, skus, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: skus}
        skus: {type: array, items: {$ref: '#/components/schemas/SKU'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    ProductCollectionList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ProductCollection'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    Segment:
      description: A set of customers.
      type: object
      required: [id, name, type, created_at, object]
      properties:
        id: {type: string}
        name: {type: string}
        type: {type: string, enum: [static, auto-update, passive]}
        filter: {type: object, description: 'Conditions on customer fields. See `docs/guides/customers-and-products.md`.'}
        customers_count: {type: integer, minimum: 0, description: 'The number of customers in a static segment. *Scrip extension.*'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: segment}
    SegmentCreate:
      description: 'Parameters for creating a segment. Specify `customers` or `filter`.'
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 255}
        type: {type: string, enum: [static, auto-update, passive], default: static}
        customers: {type: array, maxItems: 20000, items: {type: string, maxLength: 255}, description: 'Customer IDs or source IDs.'}
        filter: {type: object, description: 'Conditions on customer fields. See `docs/guides/customers-and-products.md`.'}
    SegmentName:
      description: A segment that a customer belongs to.
      type: object
      required: [id, name, object]
      properties:
        id: {type: string}
        name: {type: string}
        object: {type: string, const: segment}
    SegmentList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Segment'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    CustomerSegmentList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SegmentName'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    Category:
      description: A group of codes, campaigns and promotions, used by stacking rules.
      type: object
      required: [id, name, hierarchy, created_at, object]
      properties:
        id: {type: string, description: 'The ID of the category.'}
        name: {type: string, description: 'The display name.'}
        hierarchy: {type: integer, minimum: 0, description: 'The priority under `CATEGORY_HIERARCHY` sorting. Lower values apply first.'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        updated_at: {type: string, format: date-time, description: 'When it was last changed.'}
        object: {type: string, const: category, description: 'The type of this object.'}
    CategoryPut:
      description: Parameters for creating or updating a category.
      type: object
      properties:
        name: {type: string, maxLength: 255}
        hierarchy: {type: integer, minimum: 0}
    CategoryList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Category'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    MetadataSchema:
      description: The metadata allowed on a resource type.
      type: object
      required: [id, related_object, properties, allow_defined_only, created_at, object]
      properties:
        id: {type: string}
        related_object: {type: string, description: 'The resource type, such as `voucher`.'}
        properties: {type: object, additionalProperties: {$ref: '#/components/schemas/MetadataProperty'}}
        allow_defined_only: {type: boolean, description: 'Whether to reject metadata keys that the schema does not define.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: metadata_schema}
    MetadataSchemaPut:
      description: 'Parameters for creating or updating a schema. Omitted properties are unchanged, and `null` removes a property.'
      type: object
      properties:
        related_object: {type: string, maxLength: 255, description: 'The resource type. Required at creation.'}
        allow_defined_only: {type: boolean}
        properties: {type: object, additionalProperties: {oneOf: [{$ref: '#/components/schemas/MetadataProperty'}, {type: 'null'}]}}
    MetadataProperty:
      description: The definition of a metadata key.
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [string, number, object, date, datetime, geopoint, boolean, image_url]}
        optional: {type: [boolean, 'null']}
        array: {type: [boolean, 'null'], description: 'Whether the value is an array of this type.'}
        deleted: {type: [boolean, 'null']}
        object_type: {type: [string, 'null'], description: 'The schema for a nested object.'}
        min_length: {type: [integer, 'null'], minimum: 0}
        max_length: {type: [integer, 'null'], minimum: 0}
        exact_length: {type: [integer, 'null'], minimum: 0}
        eq: {type: [array, 'null'], items: {type: [string, number]}}
        ne: {type: [array, 'null'], items: {type: [string, number]}}
        lt: {type: [number, 'null']}
        lte: {type: [number, 'null']}
        gt: {type: [number, 'null']}
        gte: {type: [number, 'null']}
        display_name: {type: [string, 'null'], maxLength: 100, description: 'The customer-facing label of a consent.'}
        display_names: {type: [object, 'null'], additionalProperties: {type: string, maxLength: 100}, description: 'Translations of `display_name`, keyed by language tag.'}
    MetadataSchemaList:
      description: A page of results.
      type: object
      required: [object, data_ref, schemas, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: schemas}
        schemas: {type: array, items: {$ref: '#/components/schemas/MetadataSchema'}}
        data: {type: array, items: {$ref: '#/components/schemas/MetadataSchema'}, description: 'Same as `schemas`, which older clients use.'}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    ManagedSchemaList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/MetadataSchema'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    MetadataChange:
      description: Metadata to set on several objects. Omitted keys are unchanged.
      type: object
      required: [metadata]
      properties:
        source_ids: {type: array, maxItems: 100000, items: {type: string, maxLength: 255}, description: 'Customer or product source IDs.'}
        codes: {type: array, maxItems: 100000, items: {type: string, maxLength: 1024}, description: 'Voucher codes.'}
        metadata: {type: object}
    CampaignLimit:
      description: 'A usage or budget limit. Set one of `redemptions`, `discount_amount`, `gift_amount`, `order_amount`, `units`, `customers` or `duration_in_months`. A limit is identified by its scope, identifier, period and measure, so changing its value does not reset its usage. *Scrip extension.*'
      type: object
      required: [scope]
      properties:
        scope: {type: string, enum: [per_campaign, per_customer_per_campaign, per_code, per_customer_per_code, per_identifier, per_branch], description: 'What has its own counter.'}
        identifier: {type: string, maxLength: 64, description: 'For `per_identifier`, the key in the request''s `identifiers` to count by.'}
        period: {$ref: '#/components/schemas/LimitPeriod'}
        redemptions: {type: integer, minimum: 1, description: 'The maximum number of redemptions.'}
        discount_amount: {type: integer, minimum: 1, description: 'The maximum total discount, in minor units.'}
        gift_amount: {type: integer, minimum: 1, description: 'The maximum total charged to gift cards, in minor units.'}
        order_amount: {type: integer, minimum: 1, description: 'The maximum total order amount before discounts, in minor units.'}
        units: {type: integer, minimum: 1, description: 'The maximum number of discounted units. An order with more gets the discount on those that remain.'}
        customers: {type: integer, minimum: 1, description: 'The maximum number of distinct customers, for `per_campaign` or `per_code`.'}
        duration_in_months: {type: integer, minimum: 1, description: 'The months, at most 1,200, for which the discount applies, from the day of a customer''s first use. Needs a per-customer scope.'}
        branch_id: {type: string, maxLength: 255, description: 'For `per_branch`, the store for which this value overrides the general limit. `brn_none` covers redemptions without a store.'}
    LimitUsage:
      description: 'The usage of a limit in the current period. *Scrip extension.*'
      type: object
      required: [locked, scope, used]
      properties:
        scope: {type: string, enum: [per_campaign, per_customer_per_campaign, per_code, per_customer_per_code, per_identifier, per_branch]}
        identifier: {type: string, maxLength: 64, description: 'For `per_identifier`, the key in the request''s `identifiers` to count by.'}
        period: {$ref: '#/components/schemas/LimitPeriod'}
        redemptions: {type: integer, minimum: 1, description: 'The maximum number of redemptions.'}
        discount_amount: {type: integer, minimum: 1, description: 'The maximum total discount, in minor units.'}
        gift_amount: {type: integer, minimum: 1, description: 'The maximum total charged to gift cards, in minor units.'}
        order_amount: {type: integer, minimum: 1, description: 'The maximum total order amount before discounts, in minor units.'}
        units: {type: integer, minimum: 1, description: 'The maximum number of discounted units. An order with more gets the discount on those that remain.'}
        customers: {type: integer, minimum: 1, description: 'The maximum number of distinct customers, for `per_campaign` or `per_code`.'}
        duration_in_months: {type: integer, minimum: 1, description: 'The months, at most 1,200, for which the discount applies, from the day of a customer''s first use. Needs a per-customer scope.'}
        used: {type: integer}
        locked: {type: integer, description: 'The reserved part of the limit. Only the part that is neither used nor reserved is available.'}
        used_up: {type: boolean, description: 'Whether the remainder is too small for one use: zero, or less than a fixed discount amount.'}
        all_reserved: {type: boolean, description: 'Whether reservations leave too little for one use, although the limit is not used up.'}
        from: {type: string, format: date-time, description: 'The start of the period.'}
        until: {type: string, format: date-time, description: 'The end of the period.'}
        branch_id: {type: string, maxLength: 255, description: 'For `per_branch`, the store for which this value overrides the general limit. `brn_none` covers redemptions without a store.'}
    GenerateRequest:
      description: Parameters for adding vouchers to a campaign. Omitted fields are inherited from the campaign.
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
        draw_pin: {type: boolean, description: 'Generates a PIN for each code. For jobs, download the PINs from `GET /v1/async-actions/{id}/pins.csv`. *Scrip extension.*'}
    CampaignTotals:
      description: A campaign summary with Voucherify defaults. Rollbacks are not deducted from amounts, and declined requests are not counted.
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
      description: Precomputed statistics for a campaign.
      type: object
      required: [as_of, campaign_id, name, object, redemptions, vouchers]
      properties:
        object: {type: string, const: campaign_summary}
        campaign_id: {type: string}
        name: {type: string}
        vouchers: {$ref: '#/components/schemas/CampaignVoucherCounts'}
        redemptions: {$ref: '#/components/schemas/CampaignRedemptionCount'}
        limits: {type: array, items: {$ref: '#/components/schemas/LimitUsage'}, description: 'The usage of `per_campaign` limits. *Scrip extension.*'}
        as_of: {type: string, format: date-time}
        loyalty: {$ref: '#/components/schemas/LoyaltySummary'}
    LoyaltySummary:
      description: 'The members and points of a loyalty program. Issued points are either spent, removed or outstanding. *Scrip extension.*'
      type: object
      required: [issued_points, members_count, outstanding_points, removed_points, spent_points]
      properties:
        members_count: {type: integer, description: 'The number of cards that have an owner.'}
        issued_points: {type: integer, description: 'Initial, earned and manually added points.'}
        spent_points: {type: integer, description: 'Points spent on rewards and payments, net of refunds.'}
        removed_points: {type: integer, description: 'Points that expired, were reversed or deducted, or were on a deleted card.'}
        outstanding_points: {type: integer, description: 'The sum of all balances.'}
    CampaignLive:
      description: Live statistics for a campaign.
      type: object
      required: [as_of, object, refusals, refused, seconds, summary]
      properties:
        summary: {$ref: '#/components/schemas/CampaignSummary'}
        code_uses: {$ref: '#/components/schemas/Allowance', description: 'The total uses allowed across all codes. Included if every code has a limit and the node has counted them.'}
        last_redeemed_at: {type: string, format: date-time, description: 'The time of the latest redemption.'}
        refused: {type: integer}
        refused_since: {type: string, format: date-time, description: 'The start of the period that `refused` and `refusals` cover.'}
        refusals: {type: array, items: {$ref: '#/components/schemas/RefusalCount'}, description: 'Declines by error key and operation.'}
        seconds: {type: array, items: {$ref: '#/components/schemas/LiveSecond'}, description: 'Per-second activity for the last two minutes, oldest first. The final second is incomplete.'}
        p99_microseconds: {type: integer, description: 'The p99 commit latency of redemptions across all campaigns over the last ten seconds.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not respond. Their declines are not included.'}
        as_of: {type: string, format: date-time}
        object: {type: string, const: campaign_live}
    LiveSecond:
      description: The activity in one second.
      type: object
      required: [redeemed, refused, time]
      properties:
        time: {type: string, format: date-time, description: 'The start of the second.'}
        redeemed: {type: integer}
        refused: {type: integer}
    CampaignOverview:
      description: A page of precomputed campaign progress.
      type: object
      required: [counts, data, has_more, object, total]
      properties:
        object: {type: string, const: campaign_overview}
        counts: {$ref: '#/components/schemas/CampaignStates'}
        data: {type: array, items: {$ref: '#/components/schemas/CampaignProgress'}}
        total: {type: integer}
        has_more: {type: boolean}
        refusals_incomplete: {type: boolean, description: 'Whether decline counts are incomplete because a node did not respond or there were too many distinct reasons.'}
    CampaignStates:
      description: 'Campaign counts by state, with every filter except `state` applied.'
      type: object
      required: [attention, draft, ended, paused, running, scheduled]
      properties:
        running: {type: integer}
        attention: {type: integer, description: 'The number of running campaigns that need attention.'}
        scheduled: {type: integer}
        paused: {type: integer}
        draft: {type: integer}
        ended: {type: integer}
        archived: {type: integer, description: 'Archived campaigns, which the other counts exclude. Omitted if zero.'}
    CampaignProgress:
      description: 'The progress of a campaign. `uses` and `budget` are the usage and spending limits with the smallest share remaining.'
      type: object
      required: [campaign, last_week, refused, state, this_week, used]
      properties:
        campaign: {$ref: '#/components/schemas/Campaign'}
        state: {type: string, enum: [running, scheduled, paused, draft, ended]}
        paused_at: {type: string, format: date-time, description: 'When the campaign was paused, if the audit log still has the entry.'}
        paused_by: {$ref: '#/components/schemas/Actor'}
        missing_targets: {type: array, maxItems: 20, items: {type: string}, description: 'Collections, products, SKUs and segments that the campaign refers to, but that do not exist. Omitted once it has ended.'}
        attention: {type: string, enum: [used_up, target_missing, limit_refuses, no_codes, codes_off, runs_out, refused, few_codes, ends_soon], description: 'The first applicable reason that a running campaign needs attention.'}
        used: {type: integer, description: 'The number of redemptions, net of rollbacks.'}
        uses: {$ref: '#/components/schemas/Allowance'}
        budget: {$ref: '#/components/schemas/Allowance'}
        codes_left: {type: integer, description: 'The number of unassigned codes, for campaigns with a fixed supply.'}
        codes_off: {type: integer, description: 'The number of individually disabled codes.'}
        this_week: {type: integer, description: 'Redemptions since Monday.'}
        last_week: {type: integer, description: 'Redemptions last week, up to the same weekday and minute.'}
        refused: {type: integer, description: 'Declined redemptions and validations in the last seven days.'}
        refused_key: {type: string, description: 'The most frequent decline reason.'}
        refused_cause: {$ref: '#/components/schemas/RefusalCause'}
    Allowance:
      description: 'A campaign-wide limit and its usage, in uses or minor units.'
      type: object
      required: [limit, locked, used]
      properties:
        limit: {type: integer}
        used: {type: integer}
        locked: {type: integer, description: 'The reserved part of the limit. Only the part that is neither used nor reserved is available.'}
        period: {type: string, enum: [day, week, month]}
        used_up: {type: boolean, description: 'Whether the remainder is too small for one use. If so, `empty_at` is omitted.'}
        all_reserved: {type: boolean, description: 'Whether reservations leave too little for one use, although the limit is not used up.'}
        codes_closed: {type: integer, description: 'Expired or disabled codes with remaining uses. Those uses are excluded from the limit, which can therefore be 0.'}
        refuses: {type: boolean, description: 'Whether this limit caused the `limit_refuses` attention status.'}
        empty_at: {type: string, format: date-time, description: 'When the limit will run out at the rate of the last seven days. Omitted for periodic limits, or if more than a year away.'}
        missing: {type: integer, description: 'The increase needed to last until the campaign expires at the current rate. Omitted if the limit is sufficient or the expiration date is too distant.'}
        too_early: {type: boolean, description: 'Whether there is too little usage data for a forecast. If so, `empty_at` and `missing` are omitted.'}
        former_discount: {type: boolean, description: 'Whether the rate reflects a previous discount that cannot predict the cost of the current one. Forecasts do adjust for a changed percentage or amount.'}
    Demo:
      description: The status of the sample shop.
      type: object
      required: [object, seeded, running]
      properties:
        object: {type: string, const: demo}
        seeded: {type: boolean, description: 'Whether the project is the sample shop and the server runs with `--demo`.'}
        campaign_id: {type: string, description: 'The campaign of the sample flash sale.'}
        customer: {type: string, description: 'The source ID of a sample customer.'}
        running: {type: boolean, description: 'Whether the sale is in progress.'}
        disabled_by: {type: string, enum: [sink, webhook, mail_server], description: 'The integration that disables the sale, if any.'}
    WeekOverview:
      description: Precomputed project totals for this week, last week and the last 30 days.
      type: object
      required: [as_of, currency, days, last_week, object, recent_days, this_week, time_zone]
      properties:
        object: {type: string, const: week_overview}
        time_zone: {type: string}
        currency: {type: string}
        this_week: {$ref: '#/components/schemas/WeekSums'}
        last_week: {$ref: '#/components/schemas/WeekSums'}
        days: {type: array, items: {$ref: '#/components/schemas/WeekDay'}, description: 'The seven days of this week.'}
        recent_days: {type: array, items: {$ref: '#/components/schemas/OverviewDay'}, description: 'The last 30 days, ending with today.'}
        refusals_incomplete: {type: boolean, description: 'Whether decline counts are incomplete because a node did not respond or there were too many distinct reasons.'}
        as_of: {type: string, format: date-time}
    OverviewDay:
      description: 'A project''s totals for one day, in minor units. Refunds are not deducted.'
      type: object
      required: [date, discount_amount, order_amount, redeemed_count, refused_count]
      properties:
        date: {type: string, description: 'The day in the project''s time zone, such as `2027-01-31`.'}
        redeemed_count: {type: integer}
        discount_amount: {type: integer}
        order_amount: {type: integer, description: 'The total order amount before discounts.'}
        refused_count: {type: integer, description: 'The number of declined redemptions and validations.'}
    WeekSums:
      description: Counts and totals in minor units. As in reports, refunds are not deducted.
      type: object
      required: [discount_amount, from, order_amount, redeemed_count, refused_count, until]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time, description: 'The end of the period, exclusive.'}
        redeemed_count: {type: integer}
        discount_amount: {type: integer}
        order_amount: {type: integer, description: 'The total order amount before discounts.'}
        refused_count: {type: integer, description: 'The number of declined redemptions and validations.'}
    WeekDay:
      description: Redemption counts for a day and for the same day a week earlier.
      type: object
      required: [date, last_week]
      properties:
        date: {type: string, format: date}
        this_week: {type: integer, description: 'The count this week. Omitted for future days.'}
        last_week: {type: integer, description: 'The count for the full day last week.'}
        last_week_so_far: {type: integer, description: 'For today, last week''s count up to the same minute.'}
    CampaignReport:
      description: 'Precomputed statistics for a campaign. Amounts are in minor units of the project''s currency.'
      type: object
      required: [as_of, campaign_id, currency, days, from, object, refusals_since, time_zone, to, total]
      properties:
        object: {type: string, const: campaign_report}
        interval: {type: string, enum: [minute, hour, month], description: 'The period of each row. Omitted for days.'}
        campaign_id: {type: string}
        from: {type: string, format: date}
        to: {type: string, format: date}
        time_zone: {type: string}
        currency: {type: string}
        gift_currency: {type: string, description: 'The currency of `gift_amount` and `gift_returned_amount`, if the campaign''s cards differ from the project''s currency.'}
        other_gift_amounts: {type: array, items: {$ref: '#/components/schemas/CurrencyAmount'}, description: 'Payments by cards in any other currency over the period, net of refunds. Not included in other fields.'}
        days: {type: array, items: {$ref: '#/components/schemas/ReportDay'}, description: 'One row per interval, including those without activity.'}
        total: {$ref: '#/components/schemas/ReportSums'}
        refusals_since: {type: string, format: date-time, description: 'The earliest time for which decline counts are complete.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not respond. Their declines are not included.'}
        as_of: {type: string, format: date-time}
    ReportDay:
      description: The totals for one interval.
      type: object
      required: [date, discount_amount, discount_returned_amount, gift_amount, gift_returned_amount, handed_out_count, issued_count, order_amount, order_returned_amount, redeemed_count, refused_count, rolled_back_count]
      properties:
        date: {type: string, format: date}
        start: {type: string, format: date-time, description: 'The start of the minute or hour. Omitted for days and months.'}
        issued_count: {type: integer, description: 'The number of codes created.'}
        handed_out_count: {type: integer, description: 'The number of codes assigned to customers.'}
        redeemed_count: {type: integer}
        rolled_back_count: {type: integer, description: 'The number of redemptions fully rolled back, regardless of when they were made.'}
        refused_count: {type: integer, description: 'The number of declined redemptions and validations.'}
        discount_amount: {type: integer, description: 'The total discount granted.'}
        discount_returned_amount: {type: integer, description: 'The total discount reversed, counted on the day of the reversal.'}
        gift_amount: {type: integer, description: 'The total paid with gift cards.'}
        gift_returned_amount: {type: integer}
        order_amount: {type: integer, description: 'The total order amount before discounts.'}
        order_returned_amount: {type: integer, description: 'The total amount of orders whose redemptions in this campaign were all reversed.'}
    ReportSums:
      description: Counts and totals in minor units. Refunds are reported separately and do not affect other fields.
      type: object
      required: [discount_amount, discount_returned_amount, gift_amount, gift_returned_amount, handed_out_count, issued_count, order_amount, order_returned_amount, redeemed_count, refused_count, rolled_back_count]
      properties:
        issued_count: {type: integer, description: 'The number of codes created.'}
        handed_out_count: {type: integer, description: 'The number of codes assigned to customers.'}
        redeemed_count: {type: integer}
        rolled_back_count: {type: integer, description: 'The number of redemptions fully rolled back, regardless of when they were made.'}
        refused_count: {type: integer, description: 'The number of declined redemptions and validations.'}
        discount_amount: {type: integer, description: 'The total discount granted.'}
        discount_returned_amount: {type: integer, description: 'The total discount reversed, counted on the day of the reversal.'}
        gift_amount: {type: integer, description: 'The total paid with gift cards.'}
        gift_returned_amount: {type: integer}
        order_amount: {type: integer, description: 'The total order amount before discounts.'}
        order_returned_amount: {type: integer, description: 'The total amount of orders whose redemptions in this campaign were all reversed.'}
    BacktestRequest:
      description: 'Parameters of a backtest.'
      type: object
      properties:
        from: {type: string, description: 'Start of the period: a timestamp, or a date in the time zone of the project. Earlier orders count as customer history.'}
        to: {type: string, description: 'End of the period, exclusive.'}
        uptake_percent: {type: number, exclusiveMinimum: 0, maximum: 100, description: 'The share of orders that enter a code. Defaults to 100.'}
        seed: {type: integer, minimum: 0, description: 'Selects the orders that enter a code. Defaults to 1.'}
        with: {type: array, maxItems: 10, items: {type: string}, description: 'Names or IDs of competing campaigns.'}
        automatic_promotions: {type: boolean, description: 'Prices orders as a checkout with this option does, so that the running automatic promotions compete too.'}
        vouchers_count: {type: integer, minimum: 0, description: 'The planned number of codes, or 0 for no limit. Defaults to that of the campaign.'}
        dates: {type: string, enum: [dmy, mdy], description: 'The order of day and month, if an uploaded file is ambiguous.'}
        map: {type: array, items: {type: string}, description: 'The column mapping of an uploaded file, as in an order import: `InvoiceNo=source_id`. It is not saved for later files.'}
    Backtest:
      description: 'A job that replays past orders against a campaign.'
      type: object
      required: [campaign_id, created_at, id, object, outdated, parameters, progress, source, status]
      properties:
        id: {type: string}
        object: {type: string, const: backtest}
        campaign_id: {type: string}
        created_at: {type: string, format: date-time}
        source: {type: string, enum: [project, file]}
        parameters: {$ref: '#/components/schemas/BacktestRequest'}
        status: {type: string, enum: [ENQUEUED, IN_PROGRESS, DONE, FAILED, CANCELLED]}
        progress: {type: integer, description: 'A percentage.'}
        outdated: {type: boolean, description: 'Whether the terms of a campaign involved have changed since the run.'}
        error: {$ref: '#/components/schemas/Error'}
        report: {$ref: '#/components/schemas/BacktestReport'}
    BacktestList:
      description: 'A page of backtests.'
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        total: {type: integer}
        total_is_estimate: {type: boolean}
        has_more: {type: boolean}
        next_cursor: {type: string}
        data: {type: array, items: {$ref: '#/components/schemas/Backtest'}}
    BacktestReport:
      description: 'What a campaign would have cost. Amounts are in minor units.'
      type: object
      required: [assumption, caveats, competitors, coverage, currency, customers, days, declines, gross_cost, largest, net_cost, time_zone, uses]
      properties:
        currency: {type: string}
        time_zone: {type: string}
        assumption: {type: string}
        coverage: {$ref: '#/components/schemas/BacktestCoverage'}
        uses: {type: integer, description: 'Orders that got the discount.'}
        customers: {type: integer, description: 'Their customers, excluding guests.'}
        gross_cost: {type: integer}
        net_cost: {type: integer, description: 'The gross cost less displaced discounts of competing campaigns.'}
        budget: {type: integer, description: 'The lifetime discount budget.'}
        exhausted_at: {type: string, format: date-time, description: 'The first decline by a lifetime budget or usage limit.'}
        last_use_at: {type: string, format: date-time}
        days: {type: array, items: {$ref: '#/components/schemas/BacktestDay'}, description: 'Days with orders.'}
        declines: {type: array, items: {$ref: '#/components/schemas/BacktestDecline'}}
        largest: {type: array, items: {$ref: '#/components/schemas/BacktestDiscount'}, description: 'The ten largest discounts.'}
        competitors: {type: array, items: {$ref: '#/components/schemas/BacktestCompetitor'}}
        caveats: {type: array, items: {$ref: '#/components/schemas/BacktestCaveat'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/BacktestWarning'}, description: 'Reasons to distrust the cost. Show them before it.'}
    BacktestWarning:
      description: 'More than 5% of the orders were skipped, or lack data that a campaign needs.'
      type: object
      required: [kind, orders, total_orders]
      properties:
        kind: {type: string, enum: [skipped_orders, missing_data]}
        condition: {type: string, description: 'The term that needs the data, as in `caveats`.'}
        orders: {type: integer, description: 'Affected orders.'}
        total_orders: {type: integer, description: 'The orders of which they are a part.'}
    BacktestCoverage:
      description: 'The orders behind a report. Cancelled, other-currency and invalid orders were skipped.'
      type: object
      required: [amount, cancelled_orders, first_order_at, guest_orders, history_orders, invalid_orders, last_order_at, offered_orders, orders, orders_without_items, other_currency_orders, redeemed_orders]
      properties:
        orders: {type: integer, description: 'Replayed orders.'}
        amount: {type: integer}
        guest_orders: {type: integer}
        redeemed_orders: {type: integer, description: 'Orders that had a code or promotion at the time.'}
        orders_without_items: {type: integer}
        offered_orders: {type: integer, description: 'Orders that entered the code or were offered the promotion.'}
        first_order_at: {type: string, format: date-time}
        last_order_at: {type: string, format: date-time}
        history_orders: {type: integer, description: 'Orders before the period.'}
        cancelled_orders: {type: integer}
        other_currency_orders: {type: integer}
        invalid_orders: {type: integer}
        errors: {type: array, items: {type: string}, description: 'The first five problems in the file, by line and column.'}
    BacktestDay:
      description: 'The totals of one day.'
      type: object
      required: [date, gross_cost, net_cost, uses]
      properties:
        date: {type: string, format: date}
        uses: {type: integer}
        gross_cost: {type: integer}
        net_cost: {type: integer}
    BacktestDecline:
      description: 'The orders that were declined for one reason.'
      type: object
      required: [first_at, key, orders]
      properties:
        key: {type: string, description: 'An error key, or `not_combinable` if the order went to a competing campaign.'}
        limit_scope: {type: string}
        limit_period: {type: string, enum: [day, week, month]}
        condition: {type: string, description: 'The rule condition that was not met.'}
        orders: {type: integer}
        first_at: {type: string, format: date-time}
    BacktestDiscount:
      description: 'The discount on one order.'
      type: object
      required: [amount, created_at, discount_amount, order_id]
      properties:
        order_id: {type: string, description: 'The source ID, if the order has one.'}
        created_at: {type: string, format: date-time}
        amount: {type: integer}
        discount_amount: {type: integer}
    BacktestCompetitor:
      description: 'The cost of another campaign without and with the tested one.'
      type: object
      required: [campaign_id, cost_with, cost_without, name]
      properties:
        campaign_id: {type: string}
        name: {type: string}
        cost_without: {type: integer}
        cost_with: {type: integer}
    BacktestCaveat:
      description: 'A term that cannot be evaluated exactly for past orders.'
      type: object
      required: [campaign, condition, kind, orders]
      properties:
        kind: {type: string, enum: [current_data, missing_data, ignored]}
        campaign: {type: string}
        rule: {type: string}
        condition: {type: string, description: 'A rule condition or campaign field.'}
        orders: {type: integer, description: 'Affected orders.'}
    PreflightRequest:
      description: 'Request body of `POST /v1/campaigns/{id}/preflight`.'
      type: object
      properties:
        vouchers_count: {type: integer, minimum: 0, description: 'The planned number of codes. Defaults to the current number.'}
        changes: {$ref: '#/components/schemas/CampaignUpdate', description: 'A proposed update to preview.'}
        orders: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/Order'}, description: 'The carts to test. Defaults to a sample of recently redeemed orders.'}
        first_order: {type: boolean, description: 'Whether each cart is the customer''s first order. If omitted, this is left undetermined, like other customer conditions.'}
    Preflight:
      description: 'The projected effect of a campaign or an update. For a running campaign, `uses` and `budget` forecast how long its limits will last.'
      type: object
      required: [as_of, campaign_id, carts, codes, cost, object, time_zone]
      properties:
        object: {type: string, const: campaign_preflight}
        campaign_id: {type: string}
        cost: {$ref: '#/components/schemas/PreflightCost'}
        codes: {$ref: '#/components/schemas/PreflightCodes'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        time_zone: {type: string, description: 'The project''s time zone.'}
        carts: {type: array, items: {$ref: '#/components/schemas/PreflightCart'}}
        uses: {$ref: '#/components/schemas/Allowance'}
        budget: {$ref: '#/components/schemas/Allowance'}
        as_of: {type: string, format: date-time}
        notices: {type: array, items: {type: string}, description: 'Warnings about terms that keep the campaign from working as written.'}
    PreflightCost:
      description: The maximum cost of a campaign, in minor units. Omitted values are unlimited.
      type: object
      required: [currency, spent_amount]
      properties:
        currency: {type: string}
        most_amount: {type: integer}
        bound: {type: string, enum: [budget, uses, units], description: 'The constraint that determines the maximum.'}
        uses_count: {type: integer}
        each_amount: {type: integer, description: 'The maximum discount per use, or the value of one card.'}
        spent_amount: {type: integer, description: 'The amount spent so far.'}
        units_count: {type: integer, description: 'The units on sale, if `bound` is `units`.'}
        unit_amount: {type: integer, description: 'The largest discount on one unit at catalog prices, if `bound` is `units`.'}
    PreflightCodes:
      description: 'Statistics for a campaign''s codes.'
      type: object
      required: [count, held_count]
      properties:
        count: {type: integer}
        held_count: {type: integer, description: 'The number of assigned codes.'}
        guesses_per_hit: {type: integer, description: 'The average number of guesses needed to find a code, given the campaign''s pattern.'}
        warning: {type: string, description: 'A warning that the codes are too short for their number, and so easier to guess.'}
    PreflightCart:
      description: The effect of the campaign on one order.
      type: object
      required: [amount, discount_amount, items_count, meets]
      properties:
        amount: {type: integer}
        items_count: {type: integer}
        discount_amount: {type: integer}
        key: {type: string, description: 'The error key, if no discount applies.'}
        meets: {type: array, items: {$ref: '#/components/schemas/PreflightMeeting'}, description: 'Other offers that apply to the order, best first.'}
        lines: {type: array, items: {$ref: '#/components/schemas/PreflightLine'}}
        lacks: {$ref: '#/components/schemas/Lacks'}
        total_amount: {type: integer, description: 'The order''s total after the campaign and the automatic promotions. Omitted if that checkout would be declined.'}
        reason: {type: string, enum: [ineligible, exhausted, better_tier, outbid, excluded, limit, no_effect], description: 'Why checkout gives no discount, if the campaign would apply without the automatic promotions.'}
        lost_to: {type: array, items: {type: string}, description: 'The names of the campaigns that apply in its place.'}
        breakdown: {$ref: '#/components/schemas/PreflightBreakdown'}
    PreflightBreakdown:
      description: 'Explains a `total_amount`, which is `amount` less the `discounts`.'
      type: object
      required: [amount, discounts]
      properties:
        amount: {type: integer, description: 'Includes the items that offers add.'}
        discounts: {type: array, items: {$ref: '#/components/schemas/PreflightDiscount'}, description: 'Largest first.'}
    PreflightDiscount:
      description: The discount of one campaign in a previewed checkout.
      type: object
      required: [amount, campaign_id, name]
      properties:
        campaign_id: {type: string}
        name: {type: string}
        amount: {type: integer}
    PreflightLine:
      description: A line item in a cart.
      type: object
      required: [name, quantity]
      properties:
        name: {type: string}
        quantity: {type: integer}
    PreflightMeeting:
      description: Another offer for the same order.
      type: object
      required: [campaign_id, discount_amount, name]
      properties:
        campaign_id: {type: string}
        name: {type: string}
        discount_amount: {type: integer, description: 'The other offer''s discount on its own.'}
        together_amount: {type: integer, description: 'The combined discount. Omitted unless checkout applies both offers.'}
        total_amount: {type: integer, description: 'The order''s total in a checkout with both offers and the automatic promotions, whichever of them apply. Omitted if that checkout would be declined.'}
        breakdown: {$ref: '#/components/schemas/PreflightBreakdown'}
    CampaignVoucherCounts:
      description: Code counts for a campaign.
      type: object
      required: [deleted, disabled, total]
      properties:
        total: {type: integer}
        deleted: {type: integer}
        disabled: {type: integer}
    CampaignRedemptionCount:
      description: Redemption counts for a campaign, and totals in minor units.
      type: object
      required: [total_discount_amount, total_gift_amount, total_order_amount, total_rolled_back, total_succeeded]
      properties:
        total_succeeded: {type: integer}
        total_rolled_back: {type: integer}
        total_discount_amount: {type: integer}
        total_gift_amount: {type: integer}
        total_order_amount: {type: integer}
        other_gift_amounts: {type: array, items: {$ref: '#/components/schemas/CurrencyAmount'}, description: 'Payments by cards in other currencies. `total_gift_amount` covers only the campaign''s currency. *Scrip extension.*'}
        other_currencies_count: {type: integer, description: 'The number of orders outside the project''s currency. Their amounts are excluded from the totals. *Scrip extension.*'}
        total_locked: {type: integer, description: 'The number of reserved uses, which are excluded from the totals. *Scrip extension.*'}
        total_locked_gift_amount: {type: integer, description: 'The total reserved on gift cards. *Scrip extension.*'}
        total_redeemed_points: {type: integer, description: 'For loyalty programs, the points spent, net of refunds. *Scrip extension.*'}
        total_locked_points: {type: integer, description: 'For loyalty programs, the points reserved. *Scrip extension.*'}
    Customer:
      description: A customer.
      type: object
      required: [address, assets, created_at, id, loyalty, metadata, object, referrals]
      properties:
        id: {type: string, description: 'The ID that Scrip assigned to the customer.'}
        merged_ids: {type: array, items: {type: string}, description: 'The IDs of merged customers, which now resolve to this one. *Scrip extension.*'}
        source_id: {type: string, description: 'Your ID for the customer.'}
        name: {type: string, description: 'The customer''s full name.'}
        description: {type: string, description: 'A free-text description.'}
        email: {type: string, description: 'The customer''s email address.'}
        phone: {type: string, description: 'The customer''s phone number.'}
        birthdate: {type: string, description: 'The date of birth, as `YYYY-MM-DD`.'}
        birthday: {type: string, description: 'An alternative to `birthdate`.'}
        address: {$ref: '#/components/schemas/Address'}
        metadata: {type: object, description: 'Your own key-value data.'}
        summary: {$ref: '#/components/schemas/CustomerSummary'}
        loyalty: {$ref: '#/components/schemas/CustomerLoyalty'}
        referrals: {$ref: '#/components/schemas/CustomerReferrals'}
        assets: {$ref: '#/components/schemas/CustomerAssets'}
        system_metadata: {type: object, description: 'Always empty.'}
        deleted: {type: boolean, description: 'Set in a replayed response if the customer has since been deleted. *Scrip extension.*'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        updated_at: {type: string, format: date-time, description: 'When it was last changed.'}
        object: {type: string, const: customer, description: 'The type of this object.'}
    CustomerSummary:
      description: 'A customer''s activity totals.'
      type: object
      required: [orders, redemptions]
      properties:
        as_of: {type: string, format: date-time, description: 'The time up to which the totals are complete. *Scrip extension.*'}
        redemptions: {$ref: '#/components/schemas/CustomerRedemptions'}
        orders: {$ref: '#/components/schemas/CustomerOrders'}
    CustomerRedemptions:
      description: 'A customer''s redemption counts. Declines are not stored, so failure counts are 0.'
      type: object
      required: [gift, loyalty_card, total_failed, total_redeemed, total_rollback_failed, total_rollback_succeeded, total_rolled_back, total_succeeded]
      properties:
        total_redeemed: {type: integer, description: 'The number of redemptions.'}
        total_failed: {type: integer, description: 'Always 0, because declines are not counted here.'}
        total_succeeded: {type: integer, description: 'The number of successful redemptions.'}
        total_rolled_back: {type: integer, description: 'The number of redemptions that were rolled back.'}
        total_rollback_failed: {type: integer, description: 'Always 0, because failed rollbacks are not recorded.'}
        total_rollback_succeeded: {type: integer, description: 'The number of successful rollbacks.'}
        gift: {$ref: '#/components/schemas/CustomerGift'}
        loyalty_card: {$ref: '#/components/schemas/CustomerLoyaltyCard'}
    CustomerLoyaltyCard:
      description: 'Point totals across a customer''s cards.'
      type: object
      required: [points_to_go, redeemed_points]
      properties:
        redeemed_points: {type: integer, description: 'The points spent.'}
        points_to_go: {type: integer, description: 'The points available on all cards.'}
    CustomerReferrals:
      description: The campaigns in which the customer was referred.
      type: object
      required: [campaigns, total]
      properties:
        total: {type: integer, description: 'Always 0. Present for compatibility.'}
        campaigns: {type: array, items: {type: object}, description: 'Always empty. Present for compatibility.'}
    CustomerAssets:
      description: A placeholder for a customer page URL. Always empty.
      type: object
      required: [cockpit_url]
      properties:
        cockpit_url: {type: string, description: 'Always empty. Present for compatibility.'}
    CustomerGift:
      description: 'A customer''s gift card totals, in minor units of the project''s currency.'
      type: object
      required: [amount_to_go, redeemed_amount]
      properties:
        redeemed_amount: {type: integer, description: 'The amount paid with gift cards, less refunds.'}
        amount_to_go: {type: integer, description: 'Always 0. Present for compatibility.'}
        other_currencies: {type: array, items: {$ref: '#/components/schemas/CurrencyAmount'}, description: 'Payments by cards in other currencies. *Scrip extension.*'}
    CurrencyAmount:
      description: An amount in one currency, in minor units.
      type: object
      required: [currency, redeemed_amount]
      properties:
        currency: {type: string, description: 'The ISO 4217 currency of the amounts.'}
        redeemed_amount: {type: integer, description: 'The amount paid with gift cards, less refunds.'}
    CustomerOrders:
      description: 'Totals for a customer''s orders with redemptions. Each order counts once, until it is fully reversed. Amounts and the average cover only orders in the project''s currency.'
      type: object
      required: [average_amount, last_order_amount, total_amount, total_count]
      properties:
        total_amount: {type: integer, description: 'The value of the customer''s orders, in minor units.'}
        total_count: {type: integer, description: 'The number of orders.'}
        average_amount: {type: integer, description: 'The average order value, in minor units.'}
        last_order_amount: {type: integer, description: 'The value of the latest order, in minor units.'}
        last_order_date: {type: string, format: date-time, description: 'When the latest order was placed.'}
        other_currencies_count: {type: integer, description: 'The number of orders in `total_count` that use other currencies. *Scrip extension.*'}
    CustomerLoyalty:
      description: 'The points balance across a customer''s loyalty cards.'
      type: object
      required: [campaigns, points, referred_customers]
      properties:
        points: {type: integer, description: 'The points available on all cards.'}
        referred_customers: {type: integer, description: 'Always 0. Included for SDK compatibility.'}
        campaigns: {type: object, additionalProperties: {$ref: '#/components/schemas/ProgramPoints'}, description: 'Balances, keyed by program name.'}
    ProgramPoints:
      description: 'A customer''s status in a loyalty program.'
      type: object
      required: [points]
      properties:
        points: {type: integer}
        loyalty_tier: {type: string, description: 'The ID of the customer''s tier.'}
    CustomerMerge:
      description: 'Request body of `POST /v1/customers/{id}/merge`.'
      type: object
      required: [from]
      properties:
        from: {type: string, description: 'The ID or source ID of the customer to merge into this one.'}
    CustomerUpdate:
      description: 'Request body of `PUT /v1/customers/{id}`. `null` clears a field.'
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
      description: Discount costs over a date range, in minor units. Reversals count on the day they occur.
      type: object
      required: [object, from, to, time_zone, currency, data, total, as_of]
      properties:
        object: {type: string, enum: [discount_costs]}
        from: {type: string, format: date}
        to: {type: string, format: date}
        time_zone: {type: string}
        currency: {type: string}
        data: {type: array, items: {$ref: '#/components/schemas/CampaignCost'}, description: 'By default, sorted by cost, highest first. A final row without a campaign covers standalone codes and deleted campaigns.'}
        total: {$ref: '#/components/schemas/DiscountSums'}
        row_count: {type: integer, description: 'With `limit`, the number of rows on all pages. Omitted if there are none.'}
        has_more: {type: boolean, description: 'With `limit`, whether another page follows. Omitted on the last page.'}
        as_of: {type: string, format: date-time}
    PromotionResults:
      description: 'The totals of a promotion for all time, net of returns, rollbacks and order changes.'
      type: object
      required: [object, campaign_id, uses, units, currencies]
      properties:
        object: {type: string, const: promotion_results}
        campaign_id: {type: string}
        uses: {type: integer, description: 'In all currencies.'}
        units: {type: integer, description: 'In all currencies.'}
        currencies: {type: array, items: {$ref: '#/components/schemas/CurrencyResults'}, description: 'Starts with the project''s currency, even if it is unused.'}
    CurrencyResults:
      description: 'The results for the orders in one currency, in its minor units.'
      type: object
      required: [currency, uses, units, item_sales_amount, cost_amount]
      properties:
        currency: {type: string}
        uses: {type: integer, description: 'Redemptions whose discount was not fully reversed.'}
        units: {type: integer, description: 'Units that were discounted, or required by `buy` or `bundle`.'}
        item_sales_amount: {type: integer, description: 'The price of those units before any discount.'}
        cost_amount: {type: integer, description: 'The discount, including the price of gifts.'}
    PromotionResultsList:
      description: The results of several promotions.
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        total: {type: integer}
        has_more: {type: boolean}
        data: {type: array, items: {$ref: '#/components/schemas/PromotionResults'}}
    ProductPromotion:
      description: A running or scheduled promotion tier that covers a product or SKU.
      type: object
      required: [object, campaign_id, campaign_name, automatic, state, role, collections, tier]
      properties:
        object: {type: string, const: product_promotion}
        campaign_id: {type: string}
        campaign_name: {type: string}
        automatic: {type: boolean}
        state: {type: string, enum: [running, scheduled]}
        start_date: {type: string, format: date-time, description: 'The later start of the campaign and the tier.'}
        expiration_date: {type: string, format: date-time, description: 'The earlier end of the campaign and the tier.'}
        role: {type: string, enum: [discounted, gift, required], description: 'A `required` product only counts toward `buy` or `bundle`.'}
        collections: {type: array, items: {$ref: '#/components/schemas/CollectionName'}, description: 'The discount''s collections that contain the product.'}
        sku_ids: {type: array, items: {type: string}, description: 'Present if the tier covers only some of the product''s SKUs.'}
        tier: {$ref: '#/components/schemas/PromotionTier'}
    CollectionName:
      description: A reference to a product collection.
      type: object
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: string}
    ProductPromotionList:
      description: A page of a product's promotions.
      type: object
      required: [data, data_ref, has_more, object, total]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        total: {type: integer}
        has_more: {type: boolean}
        data: {type: array, items: {$ref: '#/components/schemas/ProductPromotion'}}
    CampaignCost:
      description: The discount cost of one campaign.
      type: object
      required: [discount_amount, discount_returned_amount, cost_amount]
      properties:
        campaign_id: {type: string}
        campaign: {type: string}
        discount_amount: {type: integer}
        discount_returned_amount: {type: integer}
        cost_amount: {type: integer}
    DiscountSums:
      description: 'Discount totals, where `cost_amount = discount_amount - discount_returned_amount`.'
      type: object
      required: [discount_amount, discount_returned_amount, cost_amount]
      properties:
        discount_amount: {type: integer}
        discount_returned_amount: {type: integer}
        cost_amount: {type: integer}
    OrderChanged:
      description: A change or return on a redeemed order, with the amounts from its original response.
      type: object
      required: [date, redemption_id, difference_due, credits_due, object]
      properties:
        date: {type: string, format: date-time}
        redemption_id: {type: string, description: 'The ID of the new redemption or the return.'}
        difference_due: {type: integer}
        credits_due: {type: integer}
        reason: {type: string}
        items_before: {type: array, items: {$ref: '#/components/schemas/OrderItem'}, description: 'The line items before the change.'}
        items: {type: array, items: {$ref: '#/components/schemas/OrderItem'}, description: 'The line items after the change.'}
        object: {type: string, enum: [order_change, order_return]}
    OrderChangedList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/OrderChanged'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    CardReplacement:
      description: 'Request body of `POST /v1/vouchers/{code}/replacement`.'
      type: object
      properties:
        reason: {type: string, maxLength: 500, description: 'The reason, recorded in the ledgers of both cards.'}
    EventWhy:
      description: The reason for an event. Included only in voucher timelines, with permission to read the ledger or redemptions.
      type: object
      properties:
        reason: {type: string}
        cause: {type: string, enum: [SALE, SALE_CANCELED, GOODWILL, REPLACEMENT]}
        order_id: {type: string}
        order_source_id: {type: string}
        other_voucher_id: {type: string}
        return_id: {type: string, description: 'The ID of the return. Retrieve its items with `GET /v1/redemptions/{redemptionId}`.'}
    Transaction:
      description: 'An entry in a card''s ledger. The amounts of all entries add up to the balance.'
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
      description: The origin of a transaction.
      type: object
      required: [balance]
      properties:
        balance: {$ref: '#/components/schemas/TransactionBalance'}
        order: {$ref: '#/components/schemas/OrderRef'}
        redemption: {$ref: '#/components/schemas/IDRef'}
        rollback: {$ref: '#/components/schemas/IDRef'}
        earning_rule: {$ref: '#/components/schemas/IDRef', description: 'The rule by which an order earned points.'}
        branch: {type: string, description: 'In the customer portal, the name of the store where the card was used. *Scrip extension.*'}
        reward: {type: string, description: 'In the customer portal, the name of the redeemed reward. *Scrip extension.*'}
        cause: {type: string, enum: [SALE, SALE_CANCELED, GOODWILL, REPLACEMENT], description: 'The cause of a gift card adjustment, if known. *Scrip extension.*'}
        other_voucher: {$ref: '#/components/schemas/IDRef'}
    TransactionBalance:
      description: The change and the resulting balance, in minor units or points.
      type: object
      required: [amount, balance, object, related_object, total, type]
      properties:
        type: {type: string, enum: [gift_voucher, loyalty_card]}
        total: {type: integer}
        amount: {type: integer}
        points: {type: integer, description: 'Same as `amount`, for loyalty cards.'}
        object: {type: string, const: balance}
        balance: {type: integer}
        operation_type: {type: string}
        related_object: {$ref: '#/components/schemas/ObjectRef'}
        debt: {type: integer, description: 'The debt of the card after this entry. A credit to a card with debt is followed by an entry that repays it.'}
        debt_change: {type: integer, description: 'How much debt this entry added. Negative for a repayment.'}
    OrderRef:
      description: A reference to an order.
      type: object
      required: [id, source_id]
      properties:
        id: {type: string}
        source_id: {type: [string, 'null']}
    IDRef:
      description: A reference to an object by ID.
      type: object
      required: [id]
      properties:
        id: {type: string}
    Accepted:
      description: The 202 response to a request that starts a job.
      type: object
      required: [async_action_id]
      properties:
        async_action_id: {type: string}
        replayed: {type: boolean, description: 'Whether the request was already accepted. If so, the original job is returned. *Scrip extension.*'}
        warning: {type: string, description: 'A warning that the codes are too short for their number, and so easier to guess. *Scrip extension.*'}
        metadata_columns: {type: array, items: {type: string}, description: 'The CSV columns that are stored as metadata. *Scrip extension.*'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'Unanswered questions about the file. *Scrip extension.*'}
        notes: {type: array, items: {type: string}, description: 'Notes on how ambiguous parts of the file were interpreted, and warnings about the request. *Scrip extension.*'}
        campaigns: {type: array, items: {$ref: '#/components/schemas/CampaignMade'}, description: 'The campaigns that the import created. *Scrip extension.*'}
    CampaignMade:
      description: A newly created campaign.
      type: object
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: string}
    ImportReport:
      description: A preview of how a file would be interpreted and imported.
      type: object
      required: [codes_count, columns, first, format, metadata_columns, money, notes, object, points, refused, rejected_count, rejects, rows_count, unlimited_count, uses_left]
      properties:
        object: {type: string, enum: [import_report]}
        format: {type: string, enum: [csv, json]}
        from: {type: string, description: 'The system that exported the file.'}
        notes: {type: array, items: {type: string}, description: 'Notes on the file''s encoding, skipped content and amount unit.'}
        columns: {type: array, items: {$ref: '#/components/schemas/ImportColumn'}}
        mapping: {type: array, items: {$ref: '#/components/schemas/ImportMapping'}, description: 'The editable interpretation of a CSV or spreadsheet file.'}
        mapping_errors: {type: array, items: {type: string}, description: 'Errors in the `map` parameter. They also appear in `refused`.'}
        preview: {type: array, items: {$ref: '#/components/schemas/ImportRow'}, description: 'The monetary value of a few codes, products or orders.'}
        metadata_columns: {type: array, items: {type: string}}
        rows_count: {type: integer}
        codes_count: {type: integer, description: 'The number of codes that would be created.'}
        uses_left: {type: integer, description: 'The total remaining uses, excluding unlimited codes.'}
        unlimited_count: {type: integer, description: 'The number of codes without a usage limit.'}
        points: {type: integer, description: 'The total points on all loyalty cards.'}
        money: {type: array, items: {$ref: '#/components/schemas/ImportMoney'}}
        campaigns: {type: array, items: {$ref: '#/components/schemas/ImportCampaign'}, description: 'The destination campaigns. Omitted for standalone codes.'}
        first: {type: array, items: {$ref: '#/components/schemas/VoucherCreate'}, description: 'A preview of the first codes.'}
        objects: {type: array, items: {type: object}, description: 'A preview of the first customers, products, SKUs or orders.'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'Unanswered questions that could affect the value of the codes.'}
        answered: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'Questions answered in this or an earlier request.'}
        inactive_count: {type: integer, description: 'The number of disabled codes.'}
        review: {type: array, items: {$ref: '#/components/schemas/ImportRow'}, description: 'The first 100 code rows that have a warning or correction, or would be rejected.'}
        differing: {$ref: '#/components/schemas/ImportDiffering'}
        losses: {type: array, items: {$ref: '#/components/schemas/ImportLoss'}, description: 'The columns whose conditions would be lost, unless `skip` excludes the affected codes.'}
        rejected_count: {type: integer}
        rejects: {type: array, items: {$ref: '#/components/schemas/ImportReject'}, description: 'Rejected rows grouped by reason, most frequent first.'}
        refused: {type: array, items: {type: string}, description: 'The reason the whole file would be rejected, and how to fix it. Empty if the file is accepted.'}
    ImportMapping:
      description: 'A row of the mapping table. To change it, send `map=KEY=OPTION`.'
      type: object
      required: [key, kind, state]
      properties:
        key: {type: string, description: '`COLUMN`, `COLUMN[VALUE]` or `@SETTING`.'}
        kind: {type: string, enum: [column, value, setting]}
        column: {type: string}
        example: {type: string, description: 'A cell from the file. Omitted for secrets.'}
        rows: {type: integer, description: 'The number of rows that a value or setting affects.'}
        means: {type: string, description: 'The meaning in effect or, in an open row, a suggestion.'}
        state: {type: string, enum: [detected, mapped, saved, open]}
        options: {type: array, items: {type: string}, description: 'The available meanings. Omitted for columns of a known export format.'}
        last: {type: string, description: 'The most recent choice for `@in_store` in the project, in a file with any headers. It has no effect unless the request repeats it.'}
    ImportRow:
      description: A row that may need correction.
      type: object
      required: [line]
      properties:
        line: {type: integer}
        code: {type: string}
        order_before: {type: string, description: 'In a preview, the total of a sample order.'}
        order_after: {type: string, description: 'The total of that order with the code, if the code is valid for it.'}
        doubt: {type: string, description: 'Explains why the code''s value may differ from what the file intends.'}
        loses: {type: array, items: {$ref: '#/components/schemas/ImportLost'}, description: 'The conditions that the code would lose.'}
        remark: {type: string}
        rejected: {type: string, description: 'The reason the row would be rejected.'}
        as: {$ref: '#/components/schemas/VoucherCreate'}
        money: {type: string, description: 'The card balance or discount, such as `12.50 EUR`.'}
        least: {type: string, description: 'The minimum order amount.'}
        most: {type: string, description: 'The maximum discount.'}
        first_order: {type: boolean}
        with: {type: array, items: {type: string}, description: 'The order must contain at least one of these products.'}
        without: {type: array, items: {type: string}, description: 'The order must not contain these products or collections.'}
        only: {type: array, items: {type: string}, description: 'Every item in the order must belong to these products or collections.'}
        segments: {type: array, items: {type: string}, description: 'The customer must belong to at least one of these segments.'}
        except: {type: array, items: {type: string}, description: 'Products and collections excluded from the discount.'}
        first_day: {type: string, description: 'The first valid day in the campaign''s or project''s time zone, such as `2027-01-31`.'}
        last_day: {type: string}
    ImportQuestion:
      description: An ambiguity in a file that could affect the value of its codes.
      type: object
      required: [answers, id, kind, text]
      properties:
        id: {type: string, description: 'A four-digit ID derived from the column and the choices. It does not depend on row counts.'}
        kind: {type: string, enum: [column, worth, secret, state, filled, person, day, number, limit, type, remarks, common, amounts, dates, balance, twice, gives, kind, zero, limited, minus]}
        column: {type: string}
        text: {type: string}
        values: {type: array, items: {$ref: '#/components/schemas/ImportValue'}, description: 'The column''s values, or a sample. Secrets are never included.'}
        answers: {type: array, items: {$ref: '#/components/schemas/ImportChoice'}}
        answer: {type: string, description: 'The chosen answer, in the format of the `answers` parameter.'}
        stops: {type: boolean, description: 'Whether the question blocks the import until answered.'}
        remembered: {type: boolean, description: 'Whether the answer was saved from an earlier import.'}
        digits: {type: integer, description: 'The number of digits in a secret column, if all values are numbers of the same length.'}
        supposes: {type: string, description: 'The first amount in the file, if the totals of the choices assume that it is a gift card balance.'}
        rows: {type: integer, description: 'The number of affected codes, if `values` lists only the first of them.'}
        more: {type: array, items: {$ref: '#/components/schemas/ImportChoice'}, description: 'Other possible meanings of the column. Once chosen, a meaning appears in `answers`.'}
    ImportValue:
      description: A value found in a column. An empty string represents empty cells.
      type: object
      required: [rows, value]
      properties:
        value: {type: string}
        rows: {type: integer}
        line: {type: integer, description: 'The first line with this value.'}
        code: {type: string, description: 'The code on that line, if individual rows are shown.'}
        new: {type: boolean, description: 'Whether the saved answer does not cover this value.'}
    ImportChoice:
      description: A possible answer to an import question.
      type: object
      required: [id, means, text]
      properties:
        id: {type: string, description: 'The letter that identifies the choice.'}
        text: {type: string}
        means: {type: string, description: 'The meaning of the choice: `note`, `nothing`, `pin`, `values`, `filled`, `empty`, `skip`, `addressed`, `percent_off`, `amount_off`, `fixed_price`, `card`, `discount`, `free_shipping`, `once`, `unlimited`, `ask`, an amount unit, a date order, or a column name from `docs/reference/import-formats.md`.'}
        column: {type: string, description: 'The column that this choice selects.'}
        value: {type: string, description: 'The value that this choice selects, or its interpretation of the sample.'}
        samples: {type: array, items: {type: string}}
        several: {type: boolean, description: 'Whether the choice can be combined with others that have `several` set.'}
        rows: {type: integer, description: 'The rows whose codes are usable with this choice.'}
        money: {type: string, description: 'The remaining gift card balance of those rows, if known.'}
        spendable: {type: array, items: {type: string}, description: 'The total spendable gift card balance, given this choice and the answers so far. Has one total per unit if the amount unit is undecided. Included in dry runs of small files when it differs between choices.'}
        units: {type: array, items: {$ref: '#/components/schemas/ImportUnit'}, description: 'If there are two totals, the amount unit that each assumes.'}
    ImportUnit:
      description: 'An answer to the follow-up question about the amount unit.'
      type: object
      required: [answer, value]
      properties:
        answer: {type: string, description: 'The answer, in the format of the `answers` parameter.'}
        value: {type: string, description: 'The first amount in this unit, such as `25.00 EUR`.'}
    Given:
      description: The discount that a shop granted for one code, in minor units.
      type: object
      required: [amount]
      properties:
        amount: {type: integer, minimum: 0, description: 'The total that was granted.'}
        items: {type: array, maxItems: 500, items: {type: integer, minimum: 0}, description: 'The share of `amount` for each line item, in order. Any remainder applies outside the line items. If omitted, `amount` is allocated like a regular discount.'}
        lines: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/GivenLine'}, description: 'The sparse form of `items`. Line items that it omits have no share. Send at most one of the two.'}
    GivenLine:
      description: One line item's share of a granted discount.
      type: object
      required: [amount, line]
      properties:
        line: {type: integer, minimum: 0, description: 'The index in `order.items`, from 0.'}
        amount: {type: integer, minimum: 0, description: 'The line item''s share, in minor units.'}
    BeyondLimit:
      description: 'An over-limit sale: an amount that a shop granted for a code and that could not be redeemed afterward.'
      type: object
      required: [amount, code, created_at, currency, given_amount, id, key, message, object, order_source_id, related_object_type, status, updated_at]
      properties:
        id: {type: string, description: 'The ID of the entry.'}
        object: {type: string, const: sold_beyond_limit, description: 'The type of this object.'}
        order_source_id: {type: string, description: 'Your order ID.'}
        has_order: {type: boolean, description: 'For console users, whether an order with this number exists. Declined requests do not create orders.'}
        code: {type: string, description: 'The code or promotion tier ID that the shop sent.'}
        related_object_type: {type: string, enum: [voucher, promotion_tier], description: 'The type of the redeemed object.'}
        currency: {type: string, description: 'The ISO 4217 currency of the amounts.'}
        given_amount: {type: integer, minimum: 0, description: 'The total that the shop granted.'}
        amount: {type: integer, minimum: 0, description: 'The part that the limits or the balance did not cover. If the code was declined for another reason, it equals `given_amount`.'}
        key: {type: string, description: 'The error key, or the reason the code was skipped.'}
        message: {type: string, description: 'The reason in English.'}
        details: {type: string, description: 'More about the reason.'}
        status: {type: string, enum: [OPEN, DONE], description: '`DONE` once the entry is resolved.'}
        sold_at: {type: string, format: date-time, description: 'When the sale was made.'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        updated_at: {type: string, format: date-time, description: 'When it was last changed.'}
    BeyondLimitUpdate:
      description: 'Request body of `PUT /v1/sold-beyond-limit/{entryId}`.'
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [OPEN, DONE], description: '`DONE` marks the entry as reviewed.'}
    BeyondLimitList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/BeyondLimit'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    ImportAnswer:
      description: 'A saved answer that is reused in the project''s later imports.'
      type: object
      required: [column, kind, list, means]
      properties:
        id: {type: string}
        list: {type: string, enum: [codes, customers, products, skus, promotions]}
        kind: {type: string, description: 'The type of question, or `mapping` for a saved mapping, whose entries are in `works`.'}
        column: {type: string}
        means: {type: string, description: 'The meaning of the answer, with the same values as `means` in `ImportChoice`.'}
        works: {type: array, items: {type: string}, description: 'The lowercase values that mark a code as enabled, or that identify a code type.'}
        'off': {type: array, items: {type: string}, description: 'The values that mark a code as disabled.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: import_answer}
    ImportAnswerList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ImportAnswer'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
    ImportCampaign:
      description: A destination campaign for imported codes.
      type: object
      required: [name]
      properties:
        name: {type: string}
        id: {type: string, description: 'The campaign''s ID, if it already exists.'}
        codes_count: {type: integer}
        create: {$ref: '#/components/schemas/CampaignCreate'}
    ImportColumn:
      description: The mapping of a column.
      type: object
      required: [name]
      properties:
        name: {type: string}
        field: {type: string, description: 'The field that the column maps to. Omitted for unmapped columns.'}
        form: {type: string, description: 'The format used to parse ambiguous values.'}
        example: {type: string, description: 'A sample value, in dry runs of code imports. Omitted for secrets and dropped columns.'}
    ImportMoney:
      description: 'A summary of amounts of one type and currency, formatted like `12.50 EUR`.'
      type: object
      required: [count, largest, of, smallest]
      properties:
        of: {type: string, enum: [gift_cards, discounts]}
        count: {type: integer}
        smallest: {type: string}
        largest: {type: string}
        sum: {type: string, description: 'The total gift card balance.'}
        spendable: {type: string, description: 'The part of `sum` on enabled, unexpired cards. Omitted if equal to `sum`.'}
        inactive: {type: string, description: 'The part of `sum` on disabled cards.'}
    ImportDiffering:
      description: Rows that conflict with an existing code. Imports do not modify existing codes.
      type: object
      required: [first, rows_count]
      properties:
        rows_count: {type: integer}
        first: {type: array, items: {$ref: '#/components/schemas/ImportDifference'}, description: 'The differences in the first 50 rows. Jobs may truncate this list.'}
    ImportDifference:
      description: One difference between a row and the existing code.
      type: object
      required: [code, row, stays, what]
      properties:
        code: {type: string}
        what: {type: string, enum: [balance, active, first_day, last_day, limit, per_customer, used, gives, conditions, campaign, holder, holder_only, schedule]}
        row: {type: string, description: 'The row''s formatted value, such as `12.50 EUR`, `10% off` or `2027-01-31`.'}
        stays: {type: string, description: 'The code''s own or inherited value, or `∞` if it has none.'}
        voucher_id: {type: string, description: 'The existing voucher. Omitted if the conflict is with an earlier row, which takes precedence.'}
    ImportedFile:
      description: A summary of the file that a job imported.
      type: object
      properties:
        name: {type: string, description: 'The name of the uploaded file.'}
        code: {type: string, description: 'The first code in the file.'}
        differing: {$ref: '#/components/schemas/ImportDiffering'}
        losses: {type: array, items: {$ref: '#/components/schemas/ImportLoss'}, description: 'The conditions that were dropped. Each row has a line number and code.'}
    ImportLost:
      description: A condition that cannot be imported.
      type: object
      required: [column, reason]
      properties:
        column: {type: string, description: 'The column name to use in `drop` or `skip`.'}
        reason: {type: string}
    ImportLoss:
      description: The codes that would lose one condition. A code can appear in several losses.
      type: object
      required: [codes_count, column, reason, rows]
      properties:
        column: {type: string, description: 'The column name to use in `drop` or `skip`.'}
        reason: {type: string}
        accepted: {type: boolean, description: 'Whether the request drops the column.'}
        keepable: {type: boolean, description: 'Whether `keep_free_shipping` would avoid the loss.'}
        codes_count: {type: integer, description: 'The number of codes imported without the condition if all losses are accepted.'}
        rows: {type: array, items: {$ref: '#/components/schemas/ImportRow'}, description: 'The first 1,000 affected rows as they would be imported, including those that are `rejected` regardless. Jobs may truncate this list.'}
    ImportReject:
      description: A group of rows rejected for the same reason, with an example.
      type: object
      required: [count, details, reason, row]
      properties:
        count: {type: integer}
        row: {type: integer, description: 'The row number of the example, excluding the header.'}
        line: {type: integer, description: 'The line number of the example, in a file of codes.'}
        code: {type: string}
        reason: {type: string, description: 'An error key, or `left_out` for a totals row or a row excluded by an answer or correction.'}
        details: {type: string}
    CodeFields:
      description: The fields to set in a bulk update.
      type: object
      properties:
        active: {type: boolean}
        start_date: {type: [string, 'null'], format: date-time, description: 'A timestamp or date.'}
        expiration_date: {type: [string, 'null'], format: date-time, description: 'A timestamp, or a date that is valid through the end of the day.'}
        redemption: {$ref: '#/components/schemas/RedemptionLimitEdit'}
    MatchingChange:
      description: A change to apply to all matching codes.
      type: object
      properties:
        filters: {type: object, description: 'Same as the `filters` parameter of `GET /v1/vouchers`.'}
        search: {type: string, description: 'Same as the `search` parameter of `GET /v1/vouchers`.'}
        campaign_id: {type: string, description: 'The ID or name of a campaign.'}
        all: {type: boolean, description: 'Selects every code in the project. Required if there are no other criteria.'}
        change: {$ref: '#/components/schemas/CodeFields'}
        delete: {type: boolean, description: 'Deletes the codes. Use instead of `change`.'}
        force: {type: boolean, description: 'Required to delete gift cards that have a balance.'}
        selection: {type: string, description: 'The `selection` from a preview. The request is rejected if the set of matching codes has changed.'}
    PromotionsChange:
      description: 'Ends or disables promotions. Select them by `ids`, by `filters` and `search`, or by `all`. Drafts and ended promotions are left unchanged.'
      type: object
      required: [action]
      properties:
        action: {type: string, enum: [end, disable]}
        ids: {type: array, maxItems: 5000, items: {type: string, maxLength: 255}, description: 'Campaign IDs or source IDs.'}
        filters: {type: object, additionalProperties: true, description: 'As when listing campaigns.'}
        search: {type: string, maxLength: 255}
        all: {type: boolean}
        selection: {type: string, maxLength: 255, description: 'From a preview. The request fails with `outdated_copy` if its effect has changed.'}
    PromotionPlan:
      description: Changes to promotions that take effect together.
      type: object
      required: [changes, counts, currency, errors, needs_approval, never_wins, notes, object, origin, overlaps, skipped]
      properties:
        id: {type: string, description: 'Absent in a preview.'}
        object: {type: string, const: promotion_plan}
        origin: {type: string, enum: [file, bulk, undo]}
        name: {type: string, description: 'Set for a file. Its job reports it as `file.name`.'}
        async_action_id: {type: string, description: 'Set once the plan is applied.'}
        selection: {type: string, description: 'Identifies the effect. Absent if the plan cannot be applied.'}
        needs_approval: {type: boolean}
        currency: {type: string}
        counts: {$ref: '#/components/schemas/PlanCounts'}
        changes: {type: array, items: {$ref: '#/components/schemas/PlanChange'}}
        prices: {type: array, items: {$ref: '#/components/schemas/PlanPrice'}, description: 'The changed promotions that will run, with the largest reduction first, at the catalog prices of the preview. Absent from plans that were stored before format 7.'}
        errors: {type: array, items: {$ref: '#/components/schemas/PlanProblem'}, description: 'The invalid rows of a file.'}
        skipped: {type: array, items: {$ref: '#/components/schemas/PlanProblem'}, description: 'The promotions that an undo leaves alone.'}
        overlaps: {type: array, items: {$ref: '#/components/schemas/PlanOverlap'}, description: 'The first 1,000 overlaps of a file, or of an undo that needs approval.'}
        never_wins: {type: array, items: {$ref: '#/components/schemas/PlanPromotion'}, description: 'The rows that checkout selects for none of their products, at catalog prices.'}
        no_effect: {type: array, items: {$ref: '#/components/schemas/PlanPromotion'}, description: 'Those of `never_wins` that would save nothing even without other promotions, such as a price above the regular one, and that replace no lower price.'}
        price_changes: {type: array, items: {$ref: '#/components/schemas/PlanPriceChange'}, description: 'The prices that applying the plan now would change, with the largest fall first. A file has them, and so does any plan that needs approval, until it is applied or outdated. Promotions with rules or a spent limit are ignored.'}
        more_price_changes: {type: boolean, description: 'Whether `price_changes` may be incomplete. It has at most 1,000 entries, from about 10,000 products.'}
        notes: {type: array, items: {type: string}, description: 'Warnings that do not stop the plan.'}
        file_notes: {type: array, items: {type: string}, description: 'How the file was read, and what was not imported. Absent from plans that were stored before format 8.'}
        file: {$ref: '#/components/schemas/ImportReport', description: 'How the file of a preview was read.'}
    PlanCounts:
      description: The summary of a plan.
      type: object
      required: [changed, ended, new, overlaps, unchanged]
      properties:
        new: {type: integer}
        changed: {type: integer}
        ended: {type: integer}
        unchanged: {type: integer}
        overlaps: {type: integer}
    PlanPromotion:
      description: A promotion in a plan.
      type: object
      required: [id, name]
      properties:
        id: {type: string, description: 'The `source_id` of the campaign, or else its ID.'}
        name: {type: string}
        campaign_id: {type: string, description: 'Absent if the plan creates the promotion.'}
    PlanChange:
      description: The effect of a plan on one promotion.
      type: object
      required: [action, fields, id, name]
      properties:
        id: {type: string, description: 'The `source_id` of the campaign, or else its ID.'}
        name: {type: string}
        campaign_id: {type: string, description: 'Absent if the plan has yet to create the promotion.'}
        line: {type: integer, description: 'The line in the file.'}
        action: {type: string, enum: [new, changed, ended]}
        fields: {type: array, items: {$ref: '#/components/schemas/PlanField'}, description: 'The changed columns, or all columns of a promotion that starts.'}
        offer: {type: array, items: {$ref: '#/components/schemas/RequestChange'}, description: 'All terms of a promotion that starts: `starting_campaign`, `tiers`, `campaign_rules` and `sets`. Absent once the plan is applied or outdated.'}
    PlanPrice:
      description: When and where a promotion applies, and its most reduced product.
      type: object
      required: [id, in_store, name, sale]
      properties:
        id: {type: string, description: 'The `source_id` of the campaign, or else its ID.'}
        name: {type: string}
        campaign_id: {type: string, description: 'Absent if the plan has yet to create the promotion.'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        sale: {type: boolean, description: 'Whether product pages show the discount. Otherwise it appears only in the cart.'}
        in_store: {type: boolean}
        stores: {type: array, items: {type: string}, description: 'Restricts the promotion to these stores.'}
        product: {$ref: '#/components/schemas/PlanProduct', description: 'Absent if the promotion reduces no product that has a catalog price.'}
    PlanProduct:
      description: The price of a product or SKU in a cart of its own.
      type: object
      required: [final_amount, id, name, quantity, regular_amount]
      properties:
        id: {type: string, description: 'The source ID, or else the ID.'}
        name: {type: string}
        quantity: {type: integer, description: 'The fewest units to which the promotion applies. The amounts are for all of them.'}
        regular_amount: {type: integer}
        final_amount: {type: integer}
        stacked_with: {type: array, items: {$ref: '#/components/schemas/PlanPromotion'}, description: 'The other promotions that contribute to `final_amount`.'}
    PlanPriceChange:
      description: What a product or SKU costs in a cart of its own, without and with a plan.
      type: object
      required: [after_amount, before_amount, id, name, quantity]
      properties:
        id: {type: string, description: 'The source ID, or else the ID.'}
        name: {type: string}
        quantity: {type: integer, description: 'The number of units that the amounts are for.'}
        before_amount: {type: integer}
        after_amount: {type: integer}
        start_date: {type: string, format: date-time, description: 'Absent if the price changes at once.'}
        expiration_date: {type: string, format: date-time}
        channel: {type: string, enum: [online, stores], description: 'Set if the change applies only online, or only in some or all stores.'}
    PlanField:
      description: 'A column with its values as in an export. An `expiration_date` of `now` is the time at which the plan is applied.'
      type: object
      required: [after, before, field]
      properties:
        field: {type: string}
        before: {type: string}
        after: {type: string}
    PlanProblem:
      description: The reason why a promotion cannot be changed.
      type: object
      required: [details, id, reason]
      properties:
        line: {type: integer, description: 'The line in the file.'}
        id: {type: string}
        field: {type: string}
        reason: {type: string, description: 'An error key.'}
        details: {type: string}
    PlanOverlap:
      description: Products that have the same promotions in a period, with the same winners.
      type: object
      required: [products, products_count, promotions]
      properties:
        products: {type: array, items: {type: string}, description: 'The source IDs of the first five products and SKUs.'}
        products_count: {type: integer}
        start_date: {type: string, format: date-time, description: 'Absent if the period has begun.'}
        expiration_date: {type: string, format: date-time}
        promotions: {type: array, items: {$ref: '#/components/schemas/PlanContender'}, description: 'Up to 20, the winners first.'}
    PlanContender:
      description: One promotion of an overlap.
      type: object
      required: [id, name, wins_at]
      properties:
        id: {type: string, description: 'The `source_id` of the campaign, or else its ID.'}
        name: {type: string}
        campaign_id: {type: string, description: 'Absent if the plan creates the promotion.'}
        wins_at: {type: integer, description: 'The smallest quantity of the product for which checkout selects the promotion, or 0.'}
        conditional: {type: boolean, description: 'Whether it has rules, hours or stores. Its `wins_at` assumes that it is available, and that of the others that it is not.'}
        channel: {type: string, enum: [online, stores], description: 'Set if it wins only online, or only in stores.'}
        exhausted: {type: boolean, description: 'Whether its budget, or another limit that never resets, had no room for the product when the plan was checked. It then does not compete.'}
    MatchingPreview:
      description: The projected effect of a bulk change.
      type: object
      required: [changed, matched, object, selection, with_balance]
      properties:
        matched: {type: integer}
        changed: {type: integer, description: 'The number of matching codes that would change.'}
        with_balance: {type: integer, description: 'The number of changed codes that are cards with a balance.'}
        selection: {type: string}
        object: {type: string, const: matching_preview}
    AsyncAction:
      description: A background job and its progress.
      type: object
      required: [created_at, id, object, operation_status, processing_time, progress, status, type]
      properties:
        id: {type: string}
        type:
          type: string
          enum: [CAMPAIGN.VOUCHERS_IMPORT, CAMPAIGN.VOUCHERS_IMPORT_CSV, CAMPAIGN.VOUCHERS_UPDATE, CAMPAIGN.VOUCHERS_DELETE, CAMPAIGN.VOUCHERS_GENERATE, CAMPAIGNS.METADATA_KEY_PURGE, CUSTOMERS.IMPORT_CSV, CUSTOMERS.BULK_UPDATE, CUSTOMERS.METADATA_UPDATE, CUSTOMERS.METADATA_KEY_PURGE, PRODUCTS.BULK_UPDATE, PRODUCTS.METADATA_UPDATE, PRODUCTS.METADATA_KEY_PURGE, PRODUCTS.IMPORT_CSV, SKUS.IMPORT_CSV, VOUCHERS.IMPORT, VOUCHERS.IMPORT_CSV, VOUCHERS.BULK_UPDATE, VOUCHERS.METADATA_UPDATE, VOUCHERS.METADATA_KEY_PURGE, ORDERS.IMPORT, ORDERS.METADATA_KEY_PURGE]
          description: The job type, limited to the values that strict clients accept.
        status: {type: string, enum: [ENQUEUED, IN_PROGRESS, DONE, FAILED]}
        operation_status: {type: string, enum: [SUCCESS, FAILED, UNKNOWN], description: '`UNKNOWN` while the job is running.'}
        progress: {type: integer, minimum: 0, maximum: 100, description: 'The percentage of work applied.'}
        processing_time: {type: integer, description: 'Milliseconds since the job started.'}
        waits_for: {type: string, description: 'The condition that is blocking the job, such as a full disk. *Scrip extension.*'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'Import questions that were left unanswered, without sample values. *Scrip extension.*'}
        promotion_plan: {type: boolean, description: 'Whether the job belongs to a promotion plan. Its `type` is then `CAMPAIGN.VOUCHERS_UPDATE`. *Scrip extension.*'}
        can_undo: {type: boolean, description: 'Whether the job can be reversed with `POST /v1/async-actions/{id}/undo`. *Scrip extension.*'}
        file: {$ref: '#/components/schemas/ImportedFile', description: 'The file of a code import. *Scrip extension.*'}
        undone_at: {type: string, format: date-time, description: 'When the job that undid this one finished. *Scrip extension.*'}
        pins_until: {type: string, format: date-time, description: 'The deadline for downloading PINs from `GET /v1/async-actions/{id}/pins.csv`. *Scrip extension.*'}
        lists_deleted: {type: boolean, description: 'Whether `GET /v1/async-actions/{id}/deleted.csv` has the codes that the job deleted. *Scrip extension.*'}
        campaign: {type: string, description: 'The name of the job''s campaign. Omitted if there are several. *Scrip extension.*'}
        cancelled_at: {type: string, format: date-time, description: 'When the job was canceled. Its status becomes `FAILED` shortly afterward, unless no work remained. *Scrip extension.*'}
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
      description: Parameters for creating an export.
      type: object
      properties:
        exported_object: {type: string, enum: [voucher, redemption, customer, voucher_transactions, publication, order, product, sku, points_expiration], description: 'The resource type to export. Required in `POST /v1/exports`.'}
        parameters: {$ref: '#/components/schemas/ExportParameters'}
        format: {type: string, enum: [csv, jsonl], description: 'The file format. `jsonl` has one JSON object per line. *Scrip extension.*'}
        amounts: {type: string, enum: [minor, major], description: 'The unit of amounts in CSV: `major` (12.50) or `minor` (1250). Defaults to `minor`. *Scrip extension.*'}
        free_codes: {type: boolean, description: 'Exports only the codes of `parameters.campaign_id` that are unassigned and not reserved by another export. *Scrip extension.*'}
        keep_codes: {type: boolean, description: 'Like `free_codes`, but also reserves the codes so that they are no longer assigned. *Scrip extension.*'}
        purpose: {type: string, maxLength: 500, description: 'The purpose of the reserved codes.'}
        single_use_only: {type: boolean, description: 'Excludes multi-use discount codes. *Scrip extension.*'}
        kept_id: {type: string, maxLength: 255, description: 'Regenerates an earlier export of reserved codes, with those that are still unused.'}
    ExportParameters:
      description: The contents of an export.
      type: object
      properties:
        order: {type: string, description: 'The field to sort by. Prefix it with `-` for descending order.'}
        fields: {type: array, items: {type: string}, description: 'The columns to export.'}
        filters: {type: object, description: 'Same as the `filters` parameter of list endpoints.'}
        campaign_id: {type: string, description: 'The ID or name of a campaign.'}
    Export:
      description: A data export.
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
        rows: {type: integer, description: 'The number of exported objects.'}
        reason: {type: string, description: 'The cause of an `ERROR` status.'}
        kept_id: {type: string, description: 'Identifies the export among those that reserve codes in the campaign.'}
        kept: {type: boolean, description: 'Whether the exported codes are still reserved.'}
        campaign: {type: string, description: 'The name of the exported campaign, if it still exists.'}
        purpose: {type: string, description: 'The purpose of the export.'}
    Releases:
      description: 'The changes that require approval. A `null` threshold requires none.'
      type: object
      required: [budget_above, campaigns, card_above, codes_above]
      properties:
        campaigns: {type: boolean, description: 'Requires approval to launch a campaign or make a running one more generous.'}
        budget_above: {type: [integer, 'null'], description: 'Requires approval to set or raise a budget above this amount, or to remove a budget.'}
        card_above: {type: [integer, 'null'], description: 'Requires approval for a gift card balance above this amount.'}
        codes_above: {type: [integer, 'null'], description: 'Requires approval to change more than this number of codes at once.'}
    ReleasesUpdate:
      description: 'The approval settings to update. `null` disables a setting. Tightening them requires at least two owners or admins, and relaxing them requires approval.'
      type: object
      properties:
        campaigns: {type: [boolean, 'null']}
        budget_above: {type: [integer, 'null'], minimum: 0}
        card_above: {type: [integer, 'null'], minimum: 0}
        codes_above: {type: [integer, 'null'], minimum: 0}
    Request:
      description: An approval request, submitted by one user and decided by another.
      type: object
      required: [about, asked_by, changes, created_at, id, kind, may_decide, mine, object, status]
      properties:
        id: {type: string}
        object: {type: string, const: request}
        status: {type: string, enum: [waiting, released, done, failed, declined, withdrawn, stale, expired]}
        kind: {type: string, enum: [campaign, budget, card, codes, setting, file]}
        about: {$ref: '#/components/schemas/RequestAbout'}
        changes: {type: array, items: {$ref: '#/components/schemas/RequestChange'}}
        codes_count: {type: integer, description: 'The number of affected codes.'}
        money: {type: integer, description: 'The amount to be credited to cards, in minor units.'}
        currency: {type: string}
        reason: {type: string}
        asked_by: {$ref: '#/components/schemas/Actor'}
        asked_as: {$ref: '#/components/schemas/Actor'}
        mine: {type: boolean, description: 'Whether you are the requester.'}
        may_decide: {type: boolean, description: 'Whether the request is pending and you can approve it.'}
        decided_by: {$ref: '#/components/schemas/Actor'}
        decided_at: {type: string, format: date-time}
        answer: {type: string, description: 'The reason the request was declined or failed.'}
        result_id: {type: string, description: 'The ID of the resulting campaign, voucher, job or export.'}
        kept_id: {type: string, description: 'Identifies the export among those that reserve codes in the campaign.'}
        send_again: {type: boolean, description: 'Whether the requester must upload the same file again after approval. Uploads are not stored with the request.'}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time, description: 'The deadline for the decision, or for downloading or uploading the file.'}
        products: {$ref: '#/components/schemas/RequestProducts'}
    RequestProducts:
      description: 'All products and SKUs that a request adds to a collection or removes from it, except deleted ones. Returned only when you retrieve one request.'
      type: object
      required: [added, removed]
      properties:
        added: {type: array, items: {$ref: '#/components/schemas/RequestProduct'}}
        removed: {type: array, items: {$ref: '#/components/schemas/RequestProduct'}}
    RequestProduct:
      description: A product or SKU in an approval request.
      type: object
      required: [id, name, object]
      properties:
        id: {type: string}
        object: {type: string, enum: [product, sku]}
        source_id: {type: string}
        name: {type: string, description: 'The display name, or else the source ID or ID.'}
    RequestAbout:
      description: 'The subject of a request: a campaign, a card (by the end of its code), a promotion plan or the project. Objects that do not exist yet have no ID.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [campaign, voucher, project, promotion_plan]}
        id: {type: string}
        name: {type: string}
    RequestChange:
      description: A proposed change to a field. An unset old or new value is omitted. A request to create, start or resume a campaign also has `tiers`, `campaign_rules` and `sets`, each with a list of objects in `after`.
      type: object
      required: [field]
      properties:
        field: {type: string}
        before: {}
        after: {}
    Requests:
      description: 'The project''s approval requests that you can see, newest first.'
      type: object
      required: [data, deciders, object]
      properties:
        object: {type: string, const: requests}
        data: {type: array, items: {$ref: '#/components/schemas/Request'}}
        deciders: {type: array, items: {$ref: '#/components/schemas/Actor'}, description: 'The owners and admins other than you.'}
    FileRequest:
      description: 'A request to export a campaign''s unassigned codes.'
      type: object
      required: [campaign_id]
      properties:
        campaign_id: {type: string, maxLength: 255}
        reason: {type: string, maxLength: 500}
        keep_codes: {type: boolean, description: 'Reserves the exported codes on approval, so that they are no longer assigned.'}
        with_many_uses: {type: boolean, description: 'Includes multi-use codes, even if the campaign''s codes are single-use by default.'}
    RequestDecline:
      description: The reason for declining a request.
      type: object
      properties:
        reason: {type: string, maxLength: 500}
    KeptCodes:
      description: 'A campaign''s available codes, and those reserved by exports.'
      type: object
      required: [files, free_count, free_of_many_uses_count, kept_count, object, taken_count]
      properties:
        object: {type: string, const: kept_codes}
        free_count: {type: integer, description: 'The number of codes available for assignment.'}
        kept_count: {type: integer}
        taken_count: {type: integer, description: 'The number of assigned, used, disabled or expired codes.'}
        files: {type: array, items: {$ref: '#/components/schemas/KeptFile'}}
        free_most_amount: {type: integer, description: 'The maximum cost of the available codes, in minor units. Omitted if unlimited.'}
        free_of_many_uses_count: {type: integer, description: 'The number of available multi-use codes.'}
        single_use: {type: boolean, description: 'Whether the campaign''s codes are single-use by default.'}
        single_use_most_amount: {type: integer, description: 'With `single_use`, `free_most_amount` excluding multi-use codes.'}
        of_many_uses: {type: array, items: {$ref: '#/components/schemas/CodeOfManyUses'}, description: 'Up to five multi-use codes that have their own usage limit.'}
    CodeOfManyUses:
      description: 'A multi-use code.'
      type: object
      required: [id]
      properties:
        id: {type: string}
        code_last_four: {type: string}
        uses_count: {type: integer, description: 'The usage limit. Omitted if unlimited.'}
    KeptSpan:
      description: A time range with an exclusive start and an inclusive end.
      type: object
      required: [until]
      properties:
        after: {type: string, format: date-time}
        until: {type: string, format: date-time}
    KeptFile:
      description: An export that reserves codes.
      type: object
      required: [codes_count, codes_made, created_at, id]
      properties:
        first_codes_count: {type: integer, description: 'The original number of codes.'}
        single_use_only: {type: boolean, description: 'Whether multi-use codes were excluded.'}
        codes_made: {type: array, items: {$ref: '#/components/schemas/KeptSpan'}, description: 'When the codes were created. Unassigned, unused codes from that period are reserved.'}
        id: {type: string}
        purpose: {type: string}
        codes_count: {type: integer, description: 'The number of codes that are still unused.'}
        by: {$ref: '#/components/schemas/Actor'}
        created_at: {type: string, format: date-time}
    ExportResult:
      description: The download location of an export.
      type: object
      required: [bytes, url]
      properties:
        url: {type: string}
        bytes: {type: integer}
    AsyncResult:
      description: The results of a job. Once it finishes, the done and failed counts add up to the requested count.
      type: object
      required: [done_count, failed, failed_count]
      properties:
        message: {type: string}
        requested_count: {type: integer}
        done_count: {type: integer}
        failed_count: {type: integer}
        failed: {type: array, items: {$ref: '#/components/schemas/AsyncFailure'}}
        failed_truncated: {type: boolean, description: 'Whether `failed` lists only the first failures. *Scrip extension.*'}
    AsyncFailure:
      description: A row that failed.
      type: object
      required: [reason]
      properties:
        code: {type: string}
        row: {type: integer}
        reason: {type: string}
        details: {type: string, description: 'Explains `reason`, for a recent job that is read by its ID. Without the `exports` scope, only imports of products and the caller''s own imports of codes have it. *Scrip extension.*'}
    OAuthTokenState:
      description: The status of an access token. No details are returned for inactive tokens.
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
      description: An OAuth bearer token.
      type: object
      required: [access_token, client_id, expires_at, expires_in, scope, token_type]
      properties:
        access_token: {type: string}
        token_type: {type: string, const: Bearer}
        expires_in: {type: integer, description: 'The token''s lifetime, in seconds.'}
        expires_at: {type: integer, description: 'The expiration time, in Unix seconds.'}
        client_id: {type: string, description: 'The application ID of the key.'}
        scope: {type: string}
    OAuthError:
      description: A token error in the format of RFC 6749 section 5.2, with the standard error fields of this API.
      type: object
      required: [code, error, key, message, outcome]
      properties:
        error: {type: string}
        error_description: {type: string}
        code: {type: integer, description: 'The HTTP status.'}
        key: {type: string, description: 'A stable, machine-readable error key. See `docs/errors`.'}
        message: {type: string, description: 'A human-readable message, which can change between versions.'}
        details: {type: string, description: 'Details about this occurrence of the error.'}
        request_id: {type: string, description: 'The `X-Request-Id` of the response.'}
        resource_id: {type: string, description: 'Identifies the affected resource, together with `resource_type`.'}
        resource_type: {type: string}
        outcome: {type: string, description: '`not_done`: the request had no effect and never will. `unknown`: it may have succeeded, so retry with the same idempotency key.'}
        field: {type: string, description: 'The path of the invalid request field.'}
        limit_scope: {$ref: '#/components/schemas/LimitScope'}
        limit_period: {$ref: '#/components/schemas/LimitPeriod'}
        limit_measure: {type: string}
        validation_rule_id: {type: string}
        rule_key: {type: string}
        shopper_message: {type: string}
        keyed_details: {$ref: '#/components/schemas/KeyedMessage'}
        lacks: {$ref: '#/components/schemas/Lacks'}
    APIKey:
      description: 'An API key. `app_token` is returned only when it is created.'
      type: object
      required: [app_id, created_at, id, object, role]
      properties:
        id: {type: string}
        app_id: {type: string}
        app_token: {type: string}
        name: {type: string}
        role: {type: string}
        scopes: {type: array, items: {type: string}, description: 'The key''s scopes. If omitted, the key has all permissions of its role.'}
        networks: {type: array, items: {type: string}, description: 'The networks from which the key can be used. If omitted, all are allowed.'}
        created_at: {type: string, format: date-time}
        revoked_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        maker_id: {type: string, description: 'The user who created the key, if known. Included only in lists.'}
        last_used_at: {type: string, format: date-time, description: 'When the key was last used, rounded down to the hour. Included only in lists.'}
        object: {type: string, const: api_key}
    Project:
      description: The tenant that a key belongs to.
      type: object
      required: [cancel_rolls_back, card_sales_a_day, case_sensitive, created_at, currency, defaults, email_identity, evaluation, goodwill_a_day, id, idempotency_source, name, not_goods, object, public_keys, questions_stop_imports, releases, rollback_window_seconds, sessions_per_customer, sessions_take_over, stacking_rules, time_zone]
      properties:
        id: {type: string}
        name: {type: string}
        currency: {type: string, description: 'An ISO 4217 code. Can be changed only while the project is `empty`.'}
        empty: {type: boolean, description: 'Present if the project has no data yet, such as products, campaigns, codes, customers, orders or settings with an amount.'}
        case_sensitive: {type: boolean, description: 'Whether codes are case-sensitive. Cannot be changed after the project is created.'}
        defaults: {type: string, enum: ['2027-01', voucherify], description: 'The set of defaults for values that a request omits.'}
        email_identity: {type: string, enum: [address, mailbox], description: 'How email addresses are matched to customers: ignoring case only, or by mailbox, which also ignores `+tag` suffixes and periods in Gmail addresses.'}
        idempotency_source: {type: string, enum: [header, tracking_id, order.source_id, order], description: 'How duplicate redemptions are detected. With `order`, the default for new projects, an order redeems each discount code once and spends points on each reward once, regardless of `Idempotency-Key`. The other values apply to requests without that header. With `order.source_id`, an order redeems each voucher once, for as long as the redemption is retained.'}
        cancel_rolls_back: {type: boolean, description: 'Always `true`.'}
        rollback_window_seconds: {type: [integer, 'null'], description: 'How long a redemption can be rolled back, or `null` for no limit.'}
        time_zone: {type: string, description: 'The IANA time zone for daily, weekly and monthly limits, unless a campaign overrides it.'}
        sessions_per_customer: {type: integer, description: 'The maximum number of open reservations per customer.'}
        goodwill_a_day: {type: [integer, 'null'], description: 'The daily goodwill that each support user can credit to gift cards, in minor units. `null` allows none.'}
        questions_stop_imports: {type: boolean, description: 'Always `true`.'}
        display_name: {type: string, description: 'The shop name shown to customers and users.'}
        card_sales_a_day: {type: [integer, 'null'], description: 'The daily gift card sales limit, in minor units, for each API key or user without permission to change balances. Those of one register share it. `null` allows none.'}
        evaluation: {type: integer, enum: [3], description: 'The same in every project.'}
        repricing: {type: string, enum: [as_sold], description: 'The same in every project.'}
        price_lists: {type: string, enum: [newest], description: 'The same in every project.'}
        not_goods: {$ref: '#/components/schemas/NotGoods'}
        stacking_rules: {$ref: '#/components/schemas/StackingRules'}
        public_keys: {$ref: '#/components/schemas/PublicKeys'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: project}
        compatibility: {type: string, enum: [v1.2.0], description: 'The same in every project.'}
        pricing_compatibility: {type: string, enum: [v1.6.0], description: 'The same in every project.'}
        import_compatibility: {type: string, enum: [v1.6.0], description: 'The same in every project.'}
        sessions_take_over: {type: boolean, description: 'Always `true`.'}
        releases: {$ref: '#/components/schemas/Releases'}
        session_ttl_max: {type: integer, description: 'The longest reservation in seconds, unless a campaign has its own maximum.'}
    NotGoods:
      description: 'Line items that are excluded from discounts on goods, identified by your product, SKU or source ID. *Scrip extension.*'
      type: object
      required: [shipping, fees]
      properties:
        shipping: {type: array, maxItems: 100, items: {type: string, maxLength: 255}, description: 'Shipping items, which free shipping codes discount.'}
        fees: {type: array, maxItems: 100, items: {type: string, maxLength: 255}, description: 'Fees, such as deposits and gift wrapping.'}
    NotGoodsUpdate:
      description: 'The lists to replace. `null` clears a list. *Scrip extension.*'
      type: object
      properties:
        shipping: {type: [array, 'null'], maxItems: 100, items: {type: string, maxLength: 255}}
        fees: {type: [array, 'null'], maxItems: 100, items: {type: string, maxLength: 255}}
    ProjectUpdate:
      description: 'The project settings to update. `null` resets a setting to its default.'
      type: object
      properties:
        currency: {type: string, description: 'A different value is rejected unless the project is `empty`.'}
        case_sensitive: {type: boolean, description: 'Immutable. A different value is rejected.'}
        defaults: {type: string, enum: ['2027-01', voucherify], description: 'A change to or from `voucherify` sets `redeemables_no_effect_rule`. Settings in the same request take precedence.'}
        email_identity: {type: string, enum: [address, mailbox]}
        idempotency_source: {type: string, enum: [header, tracking_id, order.source_id, order]}
        cancel_rolls_back: {type: [boolean, 'null'], description: 'Always `true`.'}
        rollback_window_seconds: {type: [integer, 'null']}
        time_zone: {type: [string, 'null'], maxLength: 64}
        sessions_per_customer: {type: [integer, 'null'], minimum: 1, maximum: 1000}
        revoke_quote_tokens: {type: boolean, description: 'Invalidates the `quote_token` of every earlier validation.'}
        goodwill_a_day: {type: [integer, 'null'], minimum: 1}
        questions_stop_imports: {type: [boolean, 'null'], description: 'Must be `true`.'}
        display_name: {type: [string, 'null'], maxLength: 255}
        card_sales_a_day: {type: [integer, 'null'], minimum: 1}
        evaluation: {type: integer, enum: [3], description: 'The same in every project.'}
        repricing: {type: [string, 'null'], enum: [as_sold, null], description: 'The same in every project.'}
        price_lists: {type: [string, 'null'], enum: [newest, null], description: 'The same in every project.'}
        not_goods: {oneOf: [{$ref: '#/components/schemas/NotGoodsUpdate'}, {type: 'null'}]}
        stacking_rules: {oneOf: [{$ref: '#/components/schemas/StackingRulesUpdate'}, {type: 'null'}]}
        public_keys: {oneOf: [{$ref: '#/components/schemas/PublicKeysUpdate'}, {type: 'null'}]}
        compatibility: {type: string, enum: [v1.2.0], description: 'The same in every project.'}
        pricing_compatibility: {type: string, enum: [v1.6.0], description: 'The same in every project.'}
        import_compatibility: {type: string, enum: [v1.6.0], description: 'The same in every project.'}
        sessions_take_over: {type: [boolean, 'null'], description: 'Must be `true`.'}
        releases: {oneOf: [{$ref: '#/components/schemas/ReleasesUpdate'}, {type: 'null'}]}
        session_ttl_max: {type: [integer, 'null'], minimum: 1, maximum: 86400, description: 'The longest reservation in seconds.'}
    PublicKeys:
      description: 'The project''s settings for browser requests with public keys. *Scrip extension.*'
      type: object
      required: [allow, origins]
      properties:
        origins: {type: array, items: {type: string}, description: 'The allowed origins, such as `https://shop.example`.'}
        allow: {type: array, items: {type: string, enum: [redeem, reserve, publish, track, update_customer]}, description: 'The operations allowed in addition to validation.'}
    PublicKeysUpdate:
      description: The public key settings to update. Each list that you send is replaced entirely.
      type: object
      properties:
        origins: {type: [array, 'null'], maxItems: 100, items: {type: string, maxLength: 255}}
        allow: {type: [array, 'null'], items: {type: string, enum: [redeem, reserve, publish, track, update_customer]}}
    CustomerTokenCreate:
      description: 'Request body of `POST /v1/customers/{customerId}/token`.'
      type: object
      properties:
        ttl: {type: integer, minimum: 1, maximum: 86400, description: 'The token''s lifetime, in seconds. Defaults to 15 minutes.'}
    CustomerToken:
      description: A token that identifies a customer in requests with a public key.
      type: object
      required: [customer_id, expires_at, object, token]
      properties:
        token: {type: string}
        customer_id: {type: string}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: customer_token}
    Guesser:
      description: A network, customer or public key with failed code attempts.
      type: object
      required: [id, object, since, wrong_guesses]
      properties:
        id: {type: string, description: 'The ID to use for clearing the block.'}
        network: {type: string}
        customer_id: {type: string}
        key_id: {type: string, description: 'The ID of a public key. Keys are never blocked, because all visitors share them.'}
        wrong_guesses: {type: integer}
        since: {type: string, format: date-time}
        stopped_until: {type: string, format: date-time, description: 'When the block ends. Omitted if not blocked.'}
        object: {type: string, const: guesser}
    SavedFilter:
      description: A named filter for a console list.
      type: object
      required: [id, list, mine, name, object, query, shared]
      properties:
        id: {type: string}
        name: {type: string}
        list: {type: string, description: 'The console list, such as `codes`.'}
        query: {type: string, description: 'The query in the page''s URL.'}
        shared: {type: boolean, description: 'Whether the filter is shared with all users of the project.'}
        mine: {type: boolean}
        object: {type: string, const: saved_filter}
    SavedFilterPut:
      description: Parameters for saving a filter.
      type: object
      required: [list, name]
      properties:
        project: {type: string, description: 'The project ID. Defaults to the first project.'}
        name: {type: string}
        list: {type: string}
        query: {type: string}
        shared: {type: boolean}
    SavedFilterList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/SavedFilter'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    GuesserList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Guesser'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Node:
      description: A server that handles API requests.
      type: object
      required: [leads, name, object, reached, ready, reasons, state]
      properties:
        name: {type: string}
        state: {type: string, enum: [joining, member, no_vote, draining, drained, leaving], description: 'The node''s membership state. `no_vote` is a node configured as non-voting.'}
        reached: {type: boolean, description: 'Whether other nodes can reach it.'}
        ready: {type: boolean, description: 'Whether the node accepts requests.'}
        reasons: {type: array, items: {type: string}, description: 'The reasons the node is not ready.'}
        version: {type: string}
        disk_free_bytes: {type: integer}
        backup_fails: {type: boolean, description: 'Whether the node runs backups and its latest backup or verification failed.'}
        disk_low: {type: boolean, description: 'Whether its disk is almost full.'}
        refuses: {type: string, description: 'The capacity problem that makes the node reject writes, including redemptions. Omitted if there is none.'}
        certificate_ends: {type: string, format: date-time, description: 'When the node''s cluster certificate expires.'}
        leads: {type: boolean, description: 'Whether the node is a leader.'}
        needed: {type: string, description: 'The reason the node must keep running. Omitted if it is safe to stop.'}
        object: {type: string, const: node}
    NodeList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Node'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    AuditEntry:
      description: A change recorded in the audit log.
      type: object
      required: [by_type, changes, created_at, event, id, object, resource_id]
      properties:
        id: {type: string, description: 'A consecutive sequence number.'}
        created_at: {type: string, format: date-time}
        by: {type: string, description: 'The user''s email address or the API key''s name.'}
        by_type: {type: string, enum: [staff, key, server]}
        event: {type: string}
        resource_id: {type: string}
        resource_name: {type: string}
        changes: {type: array, items: {$ref: '#/components/schemas/AuditChange'}}
        object: {type: string, const: audit_entry}
    AuditChange:
      description: 'A change to one field. Values are strings, numbers or booleans. For customers, only field names are recorded.'
      type: object
      required: [field]
      properties:
        field: {type: string}
        before: {}
        after: {}
        currency: {type: string, description: 'If set, both values are amounts in minor units of this currency.'}
    AuditEntryList:
      description: A page of results.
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
      description: A pending or abandoned email.
      type: object
      required: [created_at, id, language, object, state, template, to, tries]
      properties:
        id: {type: string}
        to: {type: string}
        template: {type: string}
        language: {type: string}
        state: {type: string, enum: [waiting, given_up, shown]}
        tries: {type: integer}
        error: {type: string, description: 'The error from the latest attempt.'}
        next_at: {type: string, format: date-time, description: 'The time of the next attempt.'}
        ends_at: {type: string, format: date-time, description: 'When delivery is abandoned.'}
        subject: {type: string, description: 'Included in demo mode, which displays emails instead of sending them.'}
        text: {type: string}
        created_at: {type: string, format: date-time}
        object: {type: string, const: mail}
    MailList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Mail'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Sink:
      description: A queue or database that receives events.
      type: object
      required: [active, address, created_at, events, id, name, object, sent, subject]
      properties:
        id: {type: string}
        name: {type: string}
        address: {type: string}
        user: {type: string}
        subject: {type: string, description: 'The NATS subject prefix, RabbitMQ exchange or Kafka topic.'}
        events: {type: array, items: {type: string}, description: 'The subscribed event types, or `*` for all.'}
        campaign_ids: {type: array, items: {type: string}, description: 'Limits events to these campaigns. Defaults to all.'}
        active: {type: boolean}
        pipeline: {type: boolean, description: 'Whether to publish without waiting for each confirmation. Much faster for a popular code, but an event that the broker rejects can arrive after later ones. Defaults to false. Has no effect on PostgreSQL.'}
        past: {type: boolean, description: 'Whether to include events for pre-migration orders and redemptions.'}
        sent: {type: integer, minimum: 0, description: 'The number of messages that the queue has accepted.'}
        sent_until: {type: string, format: date-time, description: 'The timestamp of the latest delivered event.'}
        error: {type: string, description: 'The error that is delaying delivery.'}
        failing_since: {type: string, format: date-time}
        next_at: {type: string, format: date-time, description: 'The time of the next attempt.'}
        refused: {type: array, items: {$ref: '#/components/schemas/SinkRefusal'}, description: 'Recent events that the queue permanently rejected, newest first.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: sink}
    SinkRefusal:
      description: An event that a queue permanently rejected.
      type: object
      required: [id, reason, refused_at, type]
      properties:
        id: {type: string, description: 'The event ID.'}
        type: {type: string}
        refused_at: {type: string, format: date-time}
        reason: {type: string}
    SinkPut:
      description: Parameters for creating or updating a sink.
      type: object
      properties:
        name: {type: string, maxLength: 200}
        address: {type: string, maxLength: 2000, description: 'The broker URL: `nats://`, `amqp://` or `kafka://`, or `tls://`, `amqps://` or `kafkas://` for TLS. Separate several servers of one broker with commas. Use `postgres://` to write reporting tables to a database.'}
        user: {type: string, maxLength: 200}
        secret: {type: string, maxLength: 2000, description: 'The password, or a token if there is no user. Never returned. Required again when the servers or TLS settings in `address` change.'}
        subject: {type: string, maxLength: 200, description: 'The NATS subject prefix, RabbitMQ exchange or Kafka topic. Defaults to `scrip`.'}
        events: {type: array, items: {type: string}, description: 'The subscribed event types, or `*` for all.'}
        campaign_ids: {type: array, items: {type: string}}
        active: {type: boolean}
        pipeline: {type: boolean, description: 'Whether to publish without waiting for each confirmation. Much faster for a popular code, but an event that the broker rejects can arrive after later ones. Defaults to false. Has no effect on PostgreSQL.'}
        past: {type: boolean, description: 'Whether to include events for pre-migration orders and redemptions.'}
    SinkReplay:
      description: The range of events to resend.
      type: object
      required: [from]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time, description: 'The end of the range. Defaults to now.'}
    SinkList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Sink'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Source:
      description: A queue from which Scrip consumes commands.
      type: object
      required: [active, address, created_at, dead_letters, id, key_id, known, name, object, refused, subject, taken]
      properties:
        id: {type: string}
        name: {type: string}
        address: {type: string}
        user: {type: string}
        subject: {type: string, description: 'The NATS subject, RabbitMQ queue or Kafka topic.'}
        key_id: {type: string, description: 'The API key whose permissions apply to commands.'}
        active: {type: boolean}
        require_ids: {type: boolean, description: 'Always `true`: commands without an ID, except `customer.put`, become dead letters.'}
        taken: {type: integer, minimum: 0, description: 'The number of messages executed.'}
        refused: {type: integer, minimum: 0, description: 'The number of rejected messages. Each emits a `message.refused` event.'}
        known: {type: integer, minimum: 0, description: 'The number of duplicate messages.'}
        taken_at: {type: string, format: date-time, description: 'When the latest message was received.'}
        dead_letters: {type: integer, minimum: 0, description: 'The number of dead letters awaiting review.'}
        error: {type: string, description: 'The error that is delaying consumption.'}
        failing_since: {type: string, format: date-time}
        next_at: {type: string, format: date-time, description: 'The time of the next attempt.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: source}
    SourcePut:
      description: Parameters for creating or updating a source.
      type: object
      properties:
        name: {type: string, maxLength: 200}
        address: {type: string, maxLength: 2000, description: 'The broker URL: `nats://`, `amqp://` or `kafka://`, or `tls://`, `amqps://` or `kafkas://` for TLS. Separate several servers of one broker with commas.'}
        user: {type: string, maxLength: 200}
        secret: {type: string, maxLength: 2000, description: 'The password, or a token if there is no user. Never returned. Required again when the servers or TLS settings in `address` change.'}
        subject: {type: string, maxLength: 200, description: 'The NATS subject, RabbitMQ queue or Kafka topic. Defaults to `commands`.'}
        key_id: {type: string, maxLength: 200, description: 'The project API key whose permissions apply to commands. Defaults to the key that creates the source.'}
        active: {type: boolean}
        resume_as: {type: string, enum: [same_stream, new_stream], description: 'Resumes a source that paused because the identity of its stream changed. `same_stream` skips commands that match applied ones, and `new_stream` applies them.'}
    Command:
      description: A queue message that has the same effect as an API request with the same body.
      type: object
      required: [type]
      properties:
        id: {type: string, description: 'Identifies the message for deduplication, with no expiry.'}
        type: {type: string, enum: [redemption.create, redemption.rollback, redemption.return, order.put, order.change, customer.put]}
        redemption_id: {type: string, description: 'The redemption to roll back or return items from.'}
        order_id: {type: string, description: 'The ID or source ID of the order to change.'}
        body: {type: object, description: 'The body of the equivalent API request.'}
    DeadLetter:
      description: A message that is not a valid command, or that its source lacks permission to execute.
      type: object
      required: [body, created_at, id, object, reason, source_id]
      properties:
        id: {type: string}
        source_id: {type: string}
        message_id: {type: string}
        type: {type: string, description: 'The command type, or `gap` for messages that the stream removed unread.'}
        reason: {type: string}
        body: {type: string, description: 'The first 4 KiB. Empty, like `reason`, if the caller cannot read codes and customers.'}
        truncated: {type: boolean, description: 'Whether the stored body is incomplete. If so, the message cannot be retried.'}
        created_at: {type: string, format: date-time}
        object: {type: string, const: dead_letter}
    SourceList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Source'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    DeadLetterList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/DeadLetter'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Webhook:
      description: An HTTP endpoint that receives events.
      type: object
      required: [active, created_at, events, id, object, target_url]
      properties:
        id: {type: string}
        target_url: {type: string}
        events: {type: array, items: {type: string}, description: 'The subscribed event types, or `*` for all.'}
        active: {type: boolean}
        past: {type: boolean, description: 'Whether to include events for pre-migration orders and redemptions.'}
        max_concurrency: {type: integer, description: 'The most requests in flight. *Scrip extension.*'}
        redacted: {type: boolean, description: 'Events omit codes and personal data, because `target_url` was set by a key that cannot read them.'}
        secret: {type: string, description: 'The signing secret. Returned only by the request that generates it.'}
        old_secret_until: {type: string, format: date-time, description: 'When the previous secret stops being used for additional signatures.'}
        error: {type: string, description: 'The error that delayed or stopped delivery.'}
        waiting: {type: integer, description: 'The number of rejected events awaiting retry.'}
        failing_since: {type: string, format: date-time, description: 'When the oldest of the pending events first failed.'}
        next_at: {type: string, format: date-time, description: 'The time of the next attempt.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: webhook}
    WebhookPut:
      description: Parameters for creating or updating a webhook.
      type: object
      properties:
        target_url: {type: string, maxLength: 2000, description: 'The endpoint URL, starting with `https://`.'}
        events: {type: array, items: {type: string}, description: 'The subscribed event types, or `*` for all.'}
        active: {type: boolean, description: 'Whether the webhook is enabled. A re-enabled webhook receives only new events.'}
        past: {type: boolean, description: 'Whether to include events for pre-migration orders and redemptions.'}
        max_concurrency: {type: integer, minimum: 1, maximum: 256, description: 'The most requests in flight; 8 for a new webhook. Above 8, the number adapts to the endpoint''s latency. *Scrip extension.*'}
        new_secret: {type: boolean, description: 'Rotates the secret. Deliveries are signed with both secrets for `old_secret_hours`.'}
        old_secret_hours: {type: integer, minimum: 0, maximum: 720, description: 'How many more hours previous secrets remain in use. Defaults to 24 on rotation. 0 retires them immediately.'}
    WebhookDelivery:
      description: A successful or failed event delivery.
      type: object
      required: [duration_ms, id, object, sent_at, status, type]
      properties:
        id: {type: string, description: 'The event ID.'}
        type: {type: string}
        sent_at: {type: string, format: date-time}
        status: {type: integer, description: 'The HTTP status, or 0 if there was no response.'}
        duration_ms: {type: integer}
        error: {type: string}
        object: {type: string, const: webhook_delivery}
    WebhookList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    WebhookDeliveryList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/WebhookDelivery'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    MailText:
      description: An email template in one language.
      type: object
      required: [body, fields, id, language, needs, object, own, subject, template]
      properties:
        id: {type: string, description: 'The template name and language, separated by a period, such as `invitation.de`.'}
        template: {type: string}
        language: {type: string}
        subject: {type: string}
        body: {type: string, description: 'The text, with placeholders in braces. A blank line starts a paragraph.'}
        own: {type: boolean, description: 'Whether the project overrides the built-in template.'}
        fields: {type: array, items: {type: string}, description: 'The available placeholders.'}
        needs: {type: string, description: 'The placeholder that the body must contain.'}
        object: {type: string, const: mail_text}
    MailTextList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/MailText'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    MailTextPut:
      description: 'Request body of `PUT /staff/v1/mail-texts/{textId}`.'
      type: object
      required: [body, subject]
      properties:
        subject: {type: string}
        body: {type: string}
    StaffMember:
      description: A console user.
      type: object
      required: [created_at, email, id, name, object, role, second_factor, state]
      properties:
        id: {type: string}
        email: {type: string}
        name: {type: string}
        role: {type: string, enum: [owner, admin, marketer, support, finance, analyst, till, auditor]}
        projects: {type: array, items: {type: string}, description: 'The IDs of the only projects that the user can open. Absent means all.'}
        state: {type: string, enum: [invited, active, disabled]}
        second_factor: {type: boolean, description: 'Whether two-factor authentication is enabled.'}
        language: {type: string, description: 'The user''s most recent console language, also used for their emails.'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: staff_member}
    StaffMemberList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/StaffMember'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    StaffMemberCreate:
      description: 'Request body of `POST /staff/v1/members`.'
      type: object
      required: [email, role]
      properties:
        email: {type: string}
        name: {type: string}
        role: {type: string, enum: [owner, admin, marketer, support, finance, analyst, till, auditor]}
        projects: {type: array, items: {type: string}, description: 'Limits the user to these projects, by ID or name. Absent means all. Not for owners.'}
    StaffMemberUpdate:
      description: 'Request body of `PUT /staff/v1/members/{staffId}`.'
      type: object
      properties:
        name: {type: string}
        role: {type: string, enum: [owner, admin, marketer, support, finance, analyst, till, auditor]}
        disabled: {type: boolean}
        projects: {type: [array, 'null'], items: {type: string}, description: 'Limits the user to these projects, by ID or name. `null` gives access to all.'}
    PortalLinkCreate:
      description: 'Request body of `POST /v1/customers/{customerId}/portal-link`. *Scrip extension.*'
      type: object
      properties:
        ttl: {type: integer, minimum: 1, maximum: 3600, default: 900, description: 'The link''s lifetime, in seconds.'}
    PortalLink:
      description: 'A link that signs a customer in to the portal. *Scrip extension.*'
      type: object
      required: [customer_id, expires_at, object, path, token]
      properties:
        path: {type: string, description: 'The path to append to the server URL. It can be opened once, or embedded in an iframe until `expires_at`.'}
        token: {type: string, description: 'The token at the end of `path`.'}
        customer_id: {type: string}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: portal_link}
    PortalEnter:
      description: 'Portal credentials: either `token`, or `ticket` and `code`.'
      type: object
      properties:
        token: {type: string, description: 'The token from a portal link.'}
        ticket: {type: string, description: 'The ticket from `POST /portal/v1/codes`.'}
        code: {type: string, description: 'The emailed sign-in code.'}
    PortalCodeSend:
      description: 'Request body of `POST /portal/v1/codes`.'
      type: object
      required: [email]
      properties:
        email: {type: string}
        project: {type: string, description: 'The project ID or name. If omitted, the default project is used.'}
    PortalTicket:
      description: 'A ticket to submit with the emailed sign-in code.'
      type: object
      required: [expires_at, object, ticket]
      properties:
        ticket: {type: string}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: portal_ticket}
    PortalSession:
      description: 'The signed-in customer and their shop.'
      type: object
      required: [customer_id, customer_qr, email, expires_at, name, object, project_id, shop, time_zone]
      properties:
        customer_id: {type: string}
        name: {type: string}
        email: {type: string}
        shop: {type: string, description: 'The project name. For the `default` project, the email sender''s name or an empty string.'}
        project_id: {type: string}
        currency: {type: string}
        time_zone: {type: string}
        expires_at: {type: string, format: date-time}
        customer_qr: {type: string, description: 'An SVG QR code of `customer_id` that identifies the customer at the point of sale.'}
        object: {type: string, const: portal_session}
    Wallet:
      description: 'A customer''s codes and claimable offers.'
      type: object
      required: [as_of, codes, object, offers]
      properties:
        offers: {type: array, items: {$ref: '#/components/schemas/WalletOffer'}}
        codes: {type: array, items: {$ref: '#/components/schemas/WalletCode'}}
        as_of: {type: string, format: date-time}
        object: {type: string, const: wallet}
        has_more: {type: boolean, description: 'Whether the customer has older codes that are not listed.'}
    UnmetCondition:
      description: A rule condition or limit that the customer currently fails for any order.
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [first_order, orders, spent, redemptions, age, birthday, birthdate, customer, limit, time, ended, channel, no_order, other], description: 'The type of condition. `birthdate`: the birthdate is unknown. `customer`: an undisclosed customer condition. `ended`: the schedule does not recur. `no_order`: no order can satisfy the configuration.'}
        least: {type: integer, description: 'The minimum that `actual` fails to reach. For an exceeded maximum, see `most`.'}
        most: {type: integer}
        actual: {type: integer, description: 'The customer''s order count, order total, redemption count or age.'}
        limit_scope: {type: string}
        limit_period: {type: string}
        until: {type: string, format: date-time, description: 'When a time-based restriction ends.'}
        message: {type: string, description: 'The message of the rule, if it has one.'}
    WalletPending:
      description: Pending points and their activation time.
      type: object
      required: [comes_at, points]
      properties:
        points: {type: integer, format: int64}
        comes_at: {type: string, format: date-time}
    WalletOffer:
      description: A campaign from which the customer can claim a code.
      type: object
      required: [campaign_id, name, voucher]
      properties:
        campaign_id: {type: string}
        name: {type: string, description: 'The display name, or the name of a campaign without one.'}
        description: {type: string}
        voucher: {$ref: '#/components/schemas/CampaignVoucher'}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        refusal: {$ref: '#/components/schemas/Error', description: 'The reason the offer cannot currently be used.'}
        referrer_reward: {$ref: '#/components/schemas/CampaignVoucher', description: 'In a referral program, the code that the customer gets for each friend. The other terms then describe the friend''s discount.'}
        unmet: {type: array, items: {$ref: '#/components/schemas/UnmetCondition'}, description: 'The rule conditions or limits that cause the decline.'}
        display_name: {type: string, description: 'The campaign''s name, localized by `Accept-Language`.'}
        terms: {$ref: '#/components/schemas/Terms', description: 'The eligible items and purchase requirements.'}
        activity_duration_after_publishing: {type: string, description: 'How long the code is valid after the customer receives it, as an ISO 8601 duration such as `P7D`.'}
        times: {$ref: '#/components/schemas/WalletTimes'}
    WalletTimes:
      description: The days and hours when a code is valid.
      type: object
      required: [schedules, time_zone]
      properties:
        schedules: {type: array, items: {$ref: '#/components/schemas/Schedule'}, description: 'The schedules of the campaign and the code, all of which must be satisfied.'}
        time_zone: {type: string}
        opens_at: {type: string, format: date-time, description: 'When the code next becomes valid. Omitted if it is valid now or never will be again.'}
    Schedule:
      description: When codes can be redeemed. Omitted fields impose no restriction.
      type: object
      properties:
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
    WalletCode:
      description: 'A customer''s code. Codes that can no longer be used remain listed, with the reason.'
      type: object
      required: [voucher]
      properties:
        voucher: {$ref: '#/components/schemas/Voucher'}
        description: {type: string, description: 'The campaign''s description.'}
        refusal: {$ref: '#/components/schemas/Error', description: 'The reason the code would currently be declined for any order.'}
        qr: {type: string, description: 'An SVG QR code, black on white with a quiet zone.'}
        barcode: {type: string, description: 'An SVG barcode, styled like `qr`. Omitted if the code does not fit a scannable linear barcode.'}
        display_name: {type: string, description: 'The campaign''s name, localized by `Accept-Language`.'}
        terms: {$ref: '#/components/schemas/Terms', description: 'The eligible items and purchase requirements.'}
        times: {$ref: '#/components/schemas/WalletTimes'}
        program: {$ref: '#/components/schemas/WalletProgram'}
        time_zone: {type: string, description: 'For loyalty cards, the time zone of points expiration dates.'}
        unmet: {type: array, items: {$ref: '#/components/schemas/UnmetCondition'}, description: 'The rule conditions or limits that cause the decline.'}
        uses_left: {type: integer, description: 'The customer''s remaining uses under all non-periodic limits, or for a referral code those of all friends. Omitted if there is no such limit.'}
        reserved_until: {type: string, format: date-time, description: 'When the code''s last reservation expires.'}
        pending: {type: array, items: {$ref: '#/components/schemas/WalletPending'}, description: 'Pending points, earliest activation first.'}
        replaced_by: {type: string, description: 'The ID of the replacement that received a lost card''s balance.'}
        referrer_reward: {$ref: '#/components/schemas/CampaignVoucher', description: 'In a referral program, the code that the customer gets for each friend. The other terms then describe the friend''s discount.'}
    WalletProgram:
      description: The ways a member can spend points.
      type: object
      required: [rewards]
      properties:
        rewards: {type: array, items: {$ref: '#/components/schemas/WalletReward'}, description: 'The rewards, cheapest first.'}
        pays_amount: {type: integer, description: 'The monetary value of the member''s points, if the program allows paying with points.'}
        tier: {type: string, description: 'The name of the member''s tier.'}
    WalletReward:
      description: 'A reward at the member''s price. `missing` is 0 if they have enough points.'
      type: object
      required: [id, name, points, missing]
      properties:
        id: {type: string}
        name: {type: string}
        points: {type: integer, format: int64}
        missing: {type: integer, format: int64}
        campaign_id: {type: string, description: 'The campaign that supplies the reward code.'}
        terms: {$ref: '#/components/schemas/Terms'}
        in_tier: {$ref: '#/components/schemas/WalletTierPrice', description: 'Included if the member will reach a tier with a different price before they can afford the reward.'}
        voucher: {$ref: '#/components/schemas/CampaignVoucher', description: 'The discount code or gift card that the reward issues.'}
        start_date: {type: string, format: date-time, description: 'Applies to the reward code.'}
        expiration_date: {type: string, format: date-time, description: 'Applies to the reward code.'}
        activity_duration_after_publishing: {type: string, description: 'How long the code is valid after the customer receives it, as an ISO 8601 duration such as `P7D`.'}
        times: {$ref: '#/components/schemas/WalletTimes'}
        refusal: {$ref: '#/components/schemas/Error', description: 'The reason the code would currently be declined for any order.'}
        unmet: {type: array, items: {$ref: '#/components/schemas/UnmetCondition'}, description: 'The rule conditions or limits that cause the decline.'}
    WalletTierPrice:
      description: The price of a reward in a tier that the member has not reached yet.
      type: object
      required: [tier, points, to_tier, missing]
      properties:
        tier: {type: string}
        points: {type: integer, format: int64}
        to_tier: {type: integer, format: int64, description: 'The points needed to reach the tier.'}
        missing: {type: integer, format: int64, description: 'The points needed to redeem the reward.'}
    PortalCardAdd:
      description: 'Request body of `POST /portal/v1/cards`.'
      type: object
      required: [code]
      properties:
        code: {type: string}
        pin: {type: string}
    PortalClaim:
      description: 'Request body of `POST /portal/v1/claims`.'
      type: object
      required: [campaign_id]
      properties:
        campaign_id: {type: string}
    PortalRewardPurchase:
      description: 'Request body of `POST /portal/v1/rewards`.'
      type: object
      required: [points, reward_id, voucher_id]
      properties:
        voucher_id: {type: string, description: 'The ID of the loyalty card.'}
        reward_id: {type: string}
        points: {type: integer, format: int64, description: 'The price that the wallet shows.'}
    PortalExport:
      description: All data stored about a customer.
      type: object
      required: [codes, customer, events, exported_at, object, orders, redemptions]
      properties:
        customer: {$ref: '#/components/schemas/Customer'}
        codes: {type: array, items: {$ref: '#/components/schemas/Voucher'}}
        redemptions: {type: array, items: {type: object}}
        orders: {type: array, items: {$ref: '#/components/schemas/OrderCalculated'}}
        events: {type: array, items: {$ref: '#/components/schemas/Event'}}
        incomplete: {type: array, items: {type: string}, description: 'The names of the lists that end at their limit of 10,000 entries.'}
        exported_at: {type: string, format: date-time}
        object: {type: string, const: customer_export}
    StaffLink:
      description: 'A single-use sign-in link.'
      type: object
      required: [expires_at, mailed, member, object, token]
      properties:
        token: {type: string, description: 'The token in the URL `CONSOLE/welcome#TOKEN`.'}
        expires_at: {type: string, format: date-time}
        member: {$ref: '#/components/schemas/StaffMember'}
        mailed: {type: boolean, description: 'Whether the link is also emailed to the user.'}
        object: {type: string, const: staff_link}
    StaffLinkUse:
      description: 'Request body of `POST /staff/v1/links`.'
      type: object
      required: [token]
      properties:
        token: {type: string}
        password: {type: string}
        email: {type: string, description: 'The email address of the first owner, who has no invitation.'}
        name: {type: string}
        code: {type: string, description: 'The authenticator code, if two-factor authentication is enabled.'}
    StaffProvider:
      description: 'The authorization URL for single sign-on.'
      type: object
      required: [url, object]
      properties:
        url: {type: string}
        object: {type: string, const: staff_provider}
    StaffProviderEnter:
      description: The callback parameters from the identity provider.
      type: object
      required: [code, state]
      properties:
        code: {type: string}
        state: {type: string}
    StaffReset:
      description: 'Request body of `POST /staff/v1/resets`.'
      type: object
      required: [email]
      properties:
        email: {type: string}
    StaffSignIn:
      description: 'Request body of `POST /staff/v1/session`.'
      type: object
      required: [email, password]
      properties:
        email: {type: string}
        password: {type: string}
        code: {type: string, description: 'An authenticator code or backup code.'}
    StaffSession:
      description: 'The signed-in user and their permissions.'
      type: object
      required: [created_at, current, expires_at, id, member, object, rights, sees_codes]
      properties:
        id: {type: string}
        member: {$ref: '#/components/schemas/StaffMember'}
        rights: {type: object, additionalProperties: {type: string, enum: [none, own, read, change]}, description: 'Permissions, keyed by area.'}
        sees_codes: {type: boolean, description: 'Whether the user sees full codes instead of the last four characters.'}
        goodwill_left: {type: integer, description: 'The user''s remaining goodwill allowance for today, if limited, in minor units of the project''s currency.'}
        current: {type: boolean, description: 'Whether this session made the request.'}
        network: {type: string}
        agent: {type: string}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        object: {type: string, const: staff_session}
    StaffSessionList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/StaffSession'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    StaffPassword:
      description: 'Request body of `PUT /staff/v1/password`.'
      type: object
      required: [current, password]
      properties:
        current: {type: string}
        password: {type: string}
    StaffLanguage:
      description: 'Request body of `PUT /staff/v1/language`.'
      type: object
      required: [language]
      properties:
        language: {type: string, maxLength: 35, description: 'A language tag, such as `de` or `pt-BR`.'}
    StaffFactorBegin:
      description: 'Request body of `POST /staff/v1/second-factor`.'
      type: object
      required: [password]
      properties:
        password: {type: string}
        remove: {type: boolean, description: 'Disables two-factor authentication.'}
    StaffFactor:
      description: The setup details for an authenticator app.
      type: object
      required: [object, secret, uri]
      properties:
        secret: {type: string}
        uri: {type: string, description: 'The URI to display as a QR code.'}
        object: {type: string, const: staff_second_factor}
    StaffFactorConfirm:
      description: 'Request body of `PUT /staff/v1/second-factor`.'
      type: object
      required: [code, password, secret]
      properties:
        secret: {type: string}
        code: {type: string, description: 'The current code from the authenticator app.'}
        password: {type: string}
    StaffBackupCodes:
      description: 'Single-use codes for signing in without the authenticator app.'
      type: object
      required: [codes, object]
      properties:
        codes: {type: array, items: {type: string}}
        object: {type: string, const: staff_backup_codes}
    KeyedMessage:
      description: 'The `details` of an error in translatable form. Only some errors have it. *Scrip extension.*'
      type: object
      required: [key]
      properties:
        key: {type: string, description: 'A stable message key. Show `details` if you do not know it.'}
        params: {type: array, items: {type: string}, description: 'The values in the message, in a fixed order.'}
    APIKeyCreate:
      description: 'Request body of `POST /v1/keys`.'
      type: object
      properties:
        name: {type: string}
        role: {type: string, enum: [ADMIN, USER, VIEWER, CHECKOUT, SHOP, CLIENT, MANAGEMENT, MANAGEMENT_RESTRICTED], description: '`CHECKOUT` can validate, reserve, redeem and refund. `SHOP` can also write orders, customers and products, and report completed sales. `CLIENT` creates a public key for `/client/v1`, and `MANAGEMENT_RESTRICTED` a key for `/management/v1`. `MANAGEMENT` can also invite users and change their roles, and so create an admin.'}
        scopes: {type: array, maxItems: 32, items: {type: string}, description: 'Scopes such as `offers` or `offers:read`. They restrict the role''s permissions and never extend them.'}
        networks: {type: array, maxItems: 32, items: {type: string}, description: 'The allowed IP addresses or CIDR ranges, such as `192.0.2.0/24`.'}
        expires_at: {type: string, format: date-time, description: 'When the key expires. By default, it never does.'}
        active: {type: boolean, description: 'Only `true` is accepted.'}
    Event:
      description: 'A change, in the same envelope that webhooks receive. List events with `GET /v1/events`, or follow `GET /v1/events/stream`, which uses `cursor` as the server-sent event ID. Events are ordered per code.'
      type: object
      required: [created_at, cursor, data, id, object, project_id, source, type]
      properties:
        id: {type: string}
        object: {type: string, const: event}
        project_id: {type: string}
        type: {type: string}
        source: {type: string, description: '`API`, or the name of the job.'}
        test: {type: boolean, description: 'Whether this is a test event, whose `data` refers to fictitious objects.'}
        by: {$ref: '#/components/schemas/Actor'}
        data: {$ref: '#/components/schemas/EventData'}
        cursor: {type: string, minLength: 1, description: 'Resumes `GET /v1/events` or `GET /v1/events/stream` after this event.'}
        created_at: {type: string, format: date-time}
        why: {$ref: '#/components/schemas/EventWhy'}
    TestEventSend:
      description: 'Request body of `POST /v1/events/test`.'
      type: object
      required: [type]
      properties:
        type: {type: string, maxLength: 100}
        receiver: {type: string, maxLength: 100, description: 'A webhook or sink ID, or `all` for every subscriber to the type. If omitted, only streams such as `scrip webhook listen` receive the event.'}
    TestEventSent:
      description: The delivery results of a test event.
      type: object
      required: [event, listeners, object, receivers]
      properties:
        event: {$ref: '#/components/schemas/Event'}
        receivers: {type: array, items: {$ref: '#/components/schemas/TestEventArrival'}}
        listeners: {type: integer, description: 'The number of streams on this node that received the event, such as `scrip webhook listen`.'}
        object: {type: string, const: test_event}
    TestEventArrival:
      description: The delivery result for one receiver.
      type: object
      required: [address, duration_ms, id, object]
      properties:
        id: {type: string}
        object: {type: string, enum: [webhook, sink]}
        address: {type: string}
        status: {type: integer, description: 'The webhook''s HTTP status. Omitted if there was no response.'}
        error: {type: string, description: 'The reason delivery failed.'}
        duration_ms: {type: integer}
    Actor:
      description: 'The author of a change: a user, an API key, a customer in the portal, the embedding application or the server. Omitted for events that predate this field.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [staff, key, customer, program, server]}
        id: {type: string, description: 'The user or API key ID.'}
        name: {type: string, description: 'The user''s email address or the API key''s name. Requires permission to read the audit log.'}
        display_name: {type: string, description: 'The user''s name, shown to other users next to manual balance adjustments.'}
    EventData:
      description: The event payload. Customers are referenced by ID only.
      type: object
      properties:
        voucher_id: {type: string}
        code: {type: string}
        campaign_id: {type: string}
        promotion_tier_id: {type: string, description: 'Set instead of the voucher for a promotion without a code.'}
        customer_id: {type: string}
        source_id: {type: string, description: 'The current source ID of the created or updated customer.'}
        merged_ids: {type: array, items: {type: string}, description: 'With `customer.updated`: customers who were merged into this one.'}
        redemption_id: {type: string}
        rollback_id: {type: string}
        publication_id: {type: string}
        codes: {type: array, items: {type: string}, description: 'The codes of a multi-code publication.'}
        order_id: {type: string}
        async_action_id: {type: string}
        amount: {type: integer}
        balance: {type: integer}
        count: {type: integer}
        currency: {type: string}
        past: {type: boolean, description: 'Whether the order or redemption predates migration.'}
        event: {type: string, description: 'The name of a custom event.'}
        metadata: {type: object, description: 'The metadata of a custom event, or the buyer''s delivery details for a gift card.'}
        message_id: {type: string, description: 'The ID of the rejected queue message.'}
        command: {type: string, description: 'The command in the rejected message.'}
        error: {type: string, description: 'The error key of a rejected message or over-limit sale, or the reason a gift card failed.'}
        order_source_id: {type: string, description: 'Your order number, in every event about an order that has one.'}
        refund_amount: {type: integer, description: 'The amount to refund through your payment provider for a return, change, rollback or cancellation, as in its response.'}
        difference_due: {type: integer, description: 'After an order change, the amount to charge the customer. Negative for a refund.'}
        fee: {type: integer, description: 'The amount that was kept from the refund of a return.'}
        store_credit_amount: {type: integer, description: 'The part of a refund that was paid onto a new gift card. `refund_amount` excludes it.'}
        spent_amount: {type: integer, description: 'The amount already spent from a canceled gift card.'}
        card_number: {type: integer, description: 'The card''s stable sequence number within the order.'}
        channel: {type: string, description: 'The notification channel: `mail`, `page` or `event`.'}
        page_url: {type: string, description: 'The URL of the printable gift card. Requires no authentication.'}
        stop_url: {type: string, description: 'The customer''s unsubscribe URL.'}
        ends_at: {type: string, format: date-time, description: 'When the code, balance or points expire.'}
        percent: {type: integer, description: 'The budget threshold reached: 50, 80 or 100.'}
        limit: {type: integer, description: 'The total budget.'}
        measure: {type: string, description: 'The budget''s measure: `redemptions`, `discount_amount`, `gift_amount`, `order_amount`, `units` or `customers`.'}
        debt: {type: integer, description: 'The debt of the card after this entry. A credit to a card with debt is followed by an entry that repays it.'}
        debt_change: {type: integer, description: 'How much debt this entry added. Negative for a repayment.'}
    ExplainResponse:
      description: A validation result with every check, in order of precedence.
      type: object
      required: [checks, code, now, object, valid]
      properties:
        object: {type: string, const: explanation, description: 'The type of this object.'}
        valid: {type: boolean, description: 'Whether a redemption with the same body would succeed. A declined request also returns HTTP 200.'}
        code: {type: string, description: 'The code that the customer enters.'}
        key: {type: string, description: 'The error key of the first failed check, which a redemption would return.'}
        now: {type: string, format: date-time, description: 'The time at which the request was evaluated.'}
        checks: {type: array, items: {$ref: '#/components/schemas/ExplainCheck'}, description: 'The individual checks and their results.'}
        order: {$ref: '#/components/schemas/OrderCalculated'}
        gift: {$ref: '#/components/schemas/GiftOffer'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        redeemables:
          type: array
          description: 'For several codes, the checks for each in the order applied. `code` is then the code that `key` refers to, and `checks` is empty.'
          items: {$ref: '#/components/schemas/ExplainedRedeemable'}
        lacks: {$ref: '#/components/schemas/Lacks'}
        terms: {$ref: '#/components/schemas/Terms'}
        promotions: {type: array, items: {$ref: '#/components/schemas/ExplainedPromotion'}, description: 'With `automatic_promotions`: the result of each promotion that matches the cart.'}
    ExplainedRedeemable:
      description: 'The result for one of several codes. If `key` indicates that it was skipped, there are no checks.'
      type: object
      required: [code, valid]
      properties:
        code: {type: string, description: 'The code that the customer enters.'}
        valid: {type: boolean, description: 'Whether this code would apply.'}
        key: {type: string, description: 'The error key, if the code would be declined.'}
        checks: {type: array, items: {$ref: '#/components/schemas/ExplainCheck'}, description: 'The individual checks and their results.'}
        gift: {$ref: '#/components/schemas/GiftOffer'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        lacks: {$ref: '#/components/schemas/Lacks'}
        terms: {$ref: '#/components/schemas/Terms'}
        amount: {type: integer, description: 'The amount that the code discounts or pays.'}
    ExplainCheck:
      description: 'One check. Evaluation continues after a failure where possible. `passed` is omitted if the check could not be evaluated.'
      type: object
      required: [key, name]
      properties:
        name: {type: string, description: 'What was checked.'}
        key: {type: string, description: 'The error key that a failure of this check returns.'}
        passed: {type: boolean, description: 'Whether the check passed.'}
        actual: {type: string, description: 'The value found, as text.'}
        wanted: {type: string, description: 'The required value, as text.'}
        unit: {type: string, enum: [time, uses, amount, points], description: 'The unit of the numeric values, for custom formatting: Unix milliseconds, uses, minor units or points.'}
        actual_number: {type: integer, description: 'The value found, in `unit`.'}
        wanted_number: {type: integer, description: 'The required value. Omitted if there is no limit.'}
        need: {$ref: '#/components/schemas/Need'}
    Lacks:
      description: 'The unmet requirements of a declined code. *Scrip extension.*'
      type: object
      required: [needs, not_yet]
      properties:
        not_yet: {type: boolean, description: 'Whether changing the cart or identifying the customer would resolve every known obstacle.'}
        needs: {type: array, items: {$ref: '#/components/schemas/Need'}, description: 'The requirements that the order does not meet.'}
    Need:
      description: A purchase requirement. Amounts are in minor units.
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [order, amount, quantity, item, no_item, only_items, shipping, customer, first_order, other], description: 'What is required.'}
        of: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'Up to 20 qualifying items. If omitted, all items qualify.'}
        except: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'The excluded items.'}
        least: {type: integer, description: 'The minimum amount or quantity.'}
        most: {type: integer, description: 'The maximum amount or quantity.'}
        actual: {type: integer, description: 'The order''s current value, if provided.'}
        missing: {type: integer, description: 'The shortfall.'}
        message: {type: string, description: 'The message of the rule, if it has one.'}
    NamedGoods:
      description: A product, SKU or collection. Items that are not in the catalog use the name from the offer.
      type: object
      required: [id, name, object]
      properties:
        object: {type: string, enum: [product, sku, products_collection], description: 'What `id` identifies.'}
        id: {type: string, description: 'The product, SKU or collection.'}
        name: {type: string, description: 'The display name.'}
    Terms:
      description: 'A code''s benefit, eligible items and requirements, whether or not the request meets them.'
      type: object
      properties:
        campaign: {type: string, description: 'The name of the campaign.'}
        discount: {$ref: '#/components/schemas/Discount'}
        for: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'The discounted items. If omitted, all goods are eligible.'}
        not_for: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'The excluded items.'}
        needs: {type: array, items: {$ref: '#/components/schemas/Need'}, description: 'The requirements for an order.'}
        expiration_date: {type: string, format: date-time, description: 'When it expires.'}
        branches: {type: array, items: {type: string}, description: 'The names of the stores where the code is valid. If omitted, it is valid everywhere.'}
        collections: {type: array, items: {$ref: '#/components/schemas/CollectionNames'}, description: 'In the customer portal, the contents of the collections in `for` and `needs`.'}
        limits: {type: array, items: {$ref: '#/components/schemas/TermsLimit'}, description: 'In the customer portal, the limits of the campaign and its rules.'}
        units: {type: array, items: {$ref: '#/components/schemas/TermsUnits'}, description: 'Free units and quantity limits.'}
    TermsUnits:
      description: A quantity of specific items, or of all eligible items.
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [free, most, most_of_each, cheapest, dearest, repeat], description: '`most`: the maximum number of discounted units. `cheapest` and `dearest`: only that product is discounted. `repeat`: how many times per order the other entries apply, once per qualifying purchase.'}
        count: {type: integer, description: 'The number of units or repetitions.'}
        of: {type: array, items: {$ref: '#/components/schemas/NamedGoods'}, description: 'The items. If omitted, all eligible items count.'}
    TermsLimit:
      description: 'A customer-facing limit.'
      type: object
      required: [scope, measure]
      properties:
        scope: {type: string, description: 'For `per_campaign` and `per_branch`, values are omitted unless they are below the customer''s card balance.'}
        measure: {type: string, enum: [redemptions, discount_amount, gift_amount, order_amount], description: 'What the limit counts.'}
        period: {type: string, description: '`day`, `week` or `month`. If omitted, the limit never resets.'}
        most: {type: integer, format: int64, description: 'The maximum, as a count or in minor units.'}
        left: {type: integer, format: int64, description: 'The remainder. Included once part of the limit is used.'}
    CollectionNames:
      description: The names of the first items in a static collection, and the number of others.
      type: object
      required: [goods, name]
      properties:
        name: {type: string, description: 'The display name.'}
        goods: {type: array, items: {type: string}, description: 'The names of the first items.'}
        more: {type: integer, format: int64, description: 'The number of other items.'}
    BatchRequest:
      description: Independent redemption requests, each with its own idempotency key.
      type: object
      required: [redemptions]
      properties:
        redemptions:
          description: 'The requests. Each succeeds or fails on its own.'
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: '#/components/schemas/RedeemRequest'}
    OlderRedeemRequest:
      description: Request body of the legacy endpoints that take the code in the path.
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
        dry: {type: boolean, description: 'Same as in `POST /v1/redemptions`. *Scrip extension.*'}
        past: {type: boolean, description: 'Same as in `POST /v1/redemptions`. *Scrip extension.*'}
        created_at: {type: string, format: date-time, description: 'Same as in `POST /v1/redemptions`. *Scrip extension.*'}
        now: {type: string, format: date-time, description: 'Same as in `POST /v1/redemptions`. *Scrip extension.*'}
    OrderMinimal:
      description: 'An order''s IDs and amounts. A validation includes the other fields if `options.expand` has `order`.'
      type: object
      required: [amount, total_discount_amount, total_amount, total_applied_discount_amount, object]
      properties:
        id: {type: string, description: 'The ID that Scrip assigned to the order.'}
        source_id: {type: string, description: 'Your order ID, unique in the project.'}
        amount: {type: integer, minimum: 0, description: 'The total before discounts and gift cards, including added free items.'}
        initial_amount: {type: integer, description: 'The amount before free items were added.'}
        discount_amount: {type: integer, description: 'All deductions from the order as a whole, including those of earlier requests.'}
        items_discount_amount: {type: integer, description: 'All deductions from individual line items, including those of earlier requests.'}
        total_discount_amount: {type: integer, minimum: 0, description: 'The sum of `discount_amount` and `items_discount_amount`.'}
        total_amount: {type: integer, minimum: 0, description: 'The amount left to pay: `amount` less `total_discount_amount`.'}
        applied_discount_amount: {type: integer, description: 'The part of `discount_amount` that this request deducted.'}
        items_applied_discount_amount: {type: integer, description: 'The part of `items_discount_amount` that this request deducted.'}
        total_applied_discount_amount: {type: integer, minimum: 0, description: 'Everything that this request deducted, including gift cards and points.'}
        object: {type: string, const: order, description: 'The type of this object.'}
        status: {type: string, description: 'The payment and fulfillment status of the order.'}
        currency: {type: string, description: 'The ISO 4217 currency of the amounts.'}
        items: {type: array, items: {$ref: '#/components/schemas/OrderItemCalculated'}, description: 'Your line items in order, followed by any free items.'}
        metadata: {type: object, description: 'Your own key-value data.'}
        customer_id: {type: [string, 'null'], description: 'The ID of the customer, if known.'}
        customer: {$ref: '#/components/schemas/OrderCustomer', description: 'Included when you retrieve the order, and in validations with Voucherify defaults.'}
        referrer_id: {type: [string, 'null'], description: 'Always `null`. Present for compatibility.'}
        applied_payment_amount: {type: integer, minimum: 1, description: 'The part of `total_applied_discount_amount` paid with gift cards and points, which does not reduce tax. Omitted if 0. *Scrip extension.*'}
        offers: {type: array, items: {$ref: '#/components/schemas/AppliedOffer'}, description: 'With `automatic_promotions`: the promotions, codes and cards of this request, in order of application. *Scrip extension.*'}
    RedemptionMinimal:
      description: 'A redemption as returned with `Prefer: return=minimal`.'
      type: object
      required: [id, object, result, status, related_object_type, related_object_id]
      properties:
        id: {type: string, description: 'The ID of the redemption, for returns and rollbacks.'}
        object: {type: string, const: redemption, description: 'The type of this object.'}
        customer_id: {type: string, description: 'The ID of the customer, if known.'}
        amount: {type: integer, description: 'As in the full redemption.'}
        result: {type: string, enum: [SUCCESS, FAILURE], description: 'Whether the operation succeeded.'}
        status: {type: string, enum: [SUCCEEDED, FAILED, ROLLED_BACK], description: 'The current state of the redemption.'}
        order: {$ref: '#/components/schemas/OrderMinimal'}
        related_object_type: {type: string, enum: [voucher, promotion_tier, redemption], description: 'The type of the redeemed object.'}
        related_object_id: {type: string, description: 'The ID of the redeemed voucher, promotion tier or parent redemption.'}
        gift: {$ref: '#/components/schemas/GiftTaken'}
        loyalty_card: {$ref: '#/components/schemas/LoyaltyCard'}
        voucher:
          description: 'The redeemed voucher.'
          type: object
          required: [id, code, object]
          properties:
            id: {type: string, description: 'The ID of the voucher.'}
            code: {type: string, description: 'The code that the customer enters.'}
            object: {type: string, const: voucher, description: 'The type of this object.'}
        promotion_tier:
          description: 'The redeemed promotion tier.'
          type: object
          required: [id, object]
          properties:
            id: {type: string, description: 'The ID of the promotion tier.'}
            object: {type: string, const: promotion_tier, description: 'The type of this object.'}
        idempotency_key: {$ref: '#/components/schemas/ShownKey'}
        replayed: {type: boolean, description: 'Whether this is the stored result of an earlier request.'}
        dry: {type: boolean, description: 'Whether this was a dry run, which stores nothing.'}
        rolled_back_amount: {type: integer, description: 'The amount returned to the card so far.'}
    RedeemResponseMinimal:
      type: object
      required: [redemptions]
      properties:
        redemptions: {type: array, items: {$ref: '#/components/schemas/RedemptionMinimal'}, description: 'One redemption for each applied code or promotion.'}
        parent_redemption: {$ref: '#/components/schemas/RedemptionMinimal'}
        inapplicable_redeemables: {$ref: '#/components/schemas/LeftOut'}
        skipped_redeemables: {$ref: '#/components/schemas/LeftOut'}
        order: {$ref: '#/components/schemas/OrderCalculated', description: 'Included if `options.expand` has `order`. A payment with `quote_token` otherwise has its totals.'}
        beyond_limit: {type: array, items: {$ref: '#/components/schemas/BeyondLimit'}, description: 'With `sold`, the amounts that could not be redeemed. If nothing was redeemed, `redemptions` is empty, and `order` is omitted unless the report is stored as a sale. *Scrip extension.*'}
        paid: {type: boolean, description: 'Confirms that the order is marked as paid, as `order.status` asked. Needs permission to write orders. *Scrip extension.*'}
    BatchResponseMinimal:
      type: object
      required: [results]
      properties:
        results:
          description: 'One result for each request, in order.'
          type: array
          items:
            type: object
            required: [status]
            properties:
              status: {type: integer, description: 'The HTTP status that the request would have had on its own.'}
              redemption: {$ref: '#/components/schemas/RedemptionMinimal'}
              error: {$ref: '#/components/schemas/Error'}
    ValidationResponseMinimal:
      type: object
      required: [valid, redeemables]
      properties:
        valid: {type: boolean, description: 'Whether a redemption with the same body would succeed. A declined request also returns HTTP 200.'}
        redeemables:
          description: 'The result for each code or promotion.'
          type: array
          items:
            type: object
            required: [status, id, object, result]
            properties:
              status: {type: string, enum: [APPLICABLE, INAPPLICABLE, SKIPPED], description: 'Whether the code applies, is declined, or is skipped by the stacking rules.'}
              id: {type: string, description: 'The code, or the ID of a promotion tier or stack.'}
              object: {type: string, description: 'The type of offer. Gift and loyalty cards are vouchers.'}
              result:
                description: 'The effect of the code, or the reason why it has none.'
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
        quote_token: {type: string, description: 'Pays this quote in `POST /v1/redemptions`, for 35 days. Set if the request is valid and has a `paying` session, except for public keys. *Scrip extension.*'}
    CSVUpload:
      type: object
      required: [file]
      properties:
        campaign: {$ref: '#/components/schemas/CampaignCreate', description: 'The campaign for all imported codes, created if it does not exist. Only for `POST /v1/vouchers/importCSV`. Must precede `file`.'}
        file: {type: string, format: binary, description: 'Delimited text with a header row, or a JSON array. Rows are limited to 1 MiB. Must be the last part of the form.'}
    ReferralProgram:
      description: 'The conversion event of a referral, and the rewards for both parties in addition to the code''s own benefit.'
      type: object
      properties:
        conversion_event_type: {type: string, enum: [redemption, custom_event], description: 'The action that converts a referral: the referee redeems the code or triggers `custom_event`.'}
        custom_event: {$ref: '#/components/schemas/ReferralEvent'}
        referrer_reward: {$ref: '#/components/schemas/ReferrerReward', description: '*Scrip extension.*'}
        referee_reward: {$ref: '#/components/schemas/RefereeReward'}
    ReferralEvent:
      description: 'The name of a custom event sent to `POST /v1/events`.'
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 255}
    ReferrerReward:
      description: The code that the referrer receives for each successful referral.
      type: object
      required: [campaign]
      properties:
        campaign: {type: string, description: 'The ID or name of the `AUTO_UPDATE` campaign that supplies the codes. Responses contain the ID.'}
    RefereeReward:
      description: 'The credit that the referee''s card receives.'
      type: object
      required: [related_object_parent]
      properties:
        type: {type: string, enum: [GIFT_VOUCHER, LOYALTY_CARD]}
        amount: {type: integer, minimum: 1, description: 'The amount, in minor units or points.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'Must match the card''s currency. *Scrip extension.*'}
        related_object_parent: {$ref: '#/components/schemas/CardsSource'}
    CardsSource:
      description: 'The `AUTO_UPDATE` campaign that supplies the cards, by ID or name.'
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        object: {type: string, enum: [CAMPAIGN]}
    EventLoyalty:
      description: A loyalty card, identified by its code.
      type: object
      properties:
        code: {type: string, maxLength: 1024}
    EventReferral:
      description: 'The referral code that referred the event''s customer.'
      type: object
      properties:
        code: {type: string, maxLength: 1024}
        referrer_id: {type: string, maxLength: 255, description: 'The owner of the code. Optional if you provide the code.'}
    ReferralHolder:
      description: The referrer or a referee of a referral code.
      type: object
      required: [id, created_at, redeemable_id, redeemable_object, customer_id, holder_role, campaign_id, campaign_type, voucher_type, metadata, object]
      properties:
        id: {type: string}
        created_at: {type: string, format: date-time, description: 'When the customer became a referrer or referee.'}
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
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/ReferralHolder'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'The value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    ReferralHoldersAdd:
      description: The customers to add as referees.
      type: object
      required: [holders]
      properties:
        holders: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/CustomerRequest'}}
        metadata: {type: object, description: 'Metadata to apply to each referee.'}
    ReferralHoldersAdded:
      description: The added referees.
      type: object
      required: [holders]
      properties:
        holders: {type: array, items: {$ref: '#/components/schemas/ReferralHolder'}}
    PointsChange:
      description: 'Request body of `POST /v1/loyalties/members/{id}/balance`.'
      type: object
      required: [points]
      properties:
        points: {type: integer, description: 'The points to add. Use a negative value to deduct.'}
        expiration_type: {type: string, enum: [PROGRAM_RULES, NON_EXPIRING, CUSTOM_DATE], default: PROGRAM_RULES, description: 'When added points expire: according to the program, never, or on `expiration_date`. Deductions use the earliest-expiring points first.'}
        expiration_date: {type: string, description: 'A date or timestamp. Required for `CUSTOM_DATE`.'}
        source_id: {type: string, maxLength: 255, description: 'Your identifier for the adjustment. Repeating it returns the original result.'}
        reason: {type: string}
    PointsChanged:
      description: 'The result of an adjustment. `total` and `balance` are both the new balance.'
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
        replayed: {type: boolean, description: 'Whether this is a replay of an earlier response. If so, nothing was changed. *Scrip extension.*'}
    EarningRule:
      description: 'A rule that awards points to a program''s members.'
      type: object
      required: [active, automation_id, created_at, event, id, loyalty, metadata, object, source, validation_rule_id]
      properties:
        id: {type: string}
        tier_mapping: {$ref: '#/components/schemas/TierMapping', description: 'When listing a tier''s rules, how the tier modifies the points. *Scrip extension.*'}
        validation_rule_id: {type: [string, 'null'], description: 'The validation rule that an order must meet.'}
        loyalty: {$ref: '#/components/schemas/EarnedPoints'}
        event: {type: string, description: '`order.paid`, or the name of a custom event.'}
        source: {$ref: '#/components/schemas/EarningSource'}
        active: {type: boolean}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        pending_points: {$ref: '#/components/schemas/PendingPeriod', description: 'How long an order''s points are pending. If omitted, they are credited immediately.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'When points from this rule expire. Defaults to the program''s policy.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        metadata: {type: object}
        automation_id: {type: string, description: 'Same as `id`.'}
        notices: {type: array, items: {type: string}, description: 'Warnings about the request, such as a limiting field that was ignored. *Scrip extension.*'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: earning_rule}
    EarningSource:
      description: 'The program and customer-facing text of an earning rule.'
      type: object
      required: [object_id, object_type]
      properties:
        banner: {type: string}
        object_id: {type: string}
        object_type: {type: string, enum: [campaign]}
    EarnedPoints:
      description: How earned points are calculated.
      type: object
      properties:
        type: {type: string, enum: [FIXED, PROPORTIONAL]}
        points: {type: integer, minimum: 1, description: 'The number of points, for `FIXED` rules.'}
        calculation_type: {type: string, enum: [ORDER_AMOUNT, ORDER_TOTAL_AMOUNT, ORDER_METADATA, ORDER_ITEMS_QUANTITY, ORDER_ITEMS_AMOUNT, ORDER_ITEMS_SUBTOTAL_AMOUNT, CUSTOM_EVENT_METADATA], description: 'The basis for `PROPORTIONAL` points, which determines the field that contains the rate.'}
        order: {$ref: '#/components/schemas/EarnedByOrder'}
        order_items: {$ref: '#/components/schemas/EarnedByItems'}
        custom_event: {$ref: '#/components/schemas/EarnedByEvent'}
    EarnedByEvent:
      description: 'The earning rate for a number in a custom event''s metadata.'
      type: object
      properties:
        metadata: {$ref: '#/components/schemas/EarningRate'}
    EarnedByOrder:
      description: The earning rate for the order amount before or after discounts, or for a number in its metadata.
      type: object
      properties:
        amount: {$ref: '#/components/schemas/EarningRate'}
        total_amount: {$ref: '#/components/schemas/EarningRate'}
        metadata: {$ref: '#/components/schemas/EarningRate'}
    EarnedByItems:
      description: The earning rate for specific items, by quantity or by amount before or after item discounts.
      type: object
      properties:
        quantity: {$ref: '#/components/schemas/EarningRate'}
        amount: {$ref: '#/components/schemas/EarningRate'}
        subtotal_amount: {$ref: '#/components/schemas/EarningRate'}
    EarningRate:
      description: 'Awards `points` for each full multiple of `every`, such as one point per 100 minor units.'
      type: object
      properties:
        every: {type: integer, minimum: 1}
        points: {type: integer, minimum: 1}
        property: {type: string, maxLength: 255, description: 'The order metadata key to count.'}
        object: {type: string, enum: [products_collection, product, sku]}
        id: {type: string, maxLength: 255, description: 'With `object`, identifies the qualifying item. Use `applicable_to` for several.'}
        applicable_to: {type: array, items: {$ref: '#/components/schemas/EarningTarget'}}
    EarningTarget:
      description: A reference to a product, SKU or collection.
      type: object
      properties:
        object: {type: string, enum: [products_collection, product, sku]}
        id: {type: string, maxLength: 255}
    EarningRuleCreate:
      description: Parameters for creating an earning rule.
      type: object
      required: [loyalty]
      properties:
        event: {type: string, maxLength: 255, default: order.paid, description: '`order.paid`, or the name of a custom event.'}
        loyalty: {$ref: '#/components/schemas/EarnedPoints'}
        validation_rule_id: {type: string, maxLength: 255, description: 'The validation rule that an order must meet. Rules that count redemptions are rejected.'}
        source: {$ref: '#/components/schemas/EarningSourceAsked'}
        active: {type: boolean, default: true}
        start_date: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        pending_points: {$ref: '#/components/schemas/PendingPeriod', description: 'How long an order''s points are pending. If omitted, they are credited immediately.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'When points from this rule expire. Defaults to the program''s policy.'}
        validity_timeframe: {$ref: '#/components/schemas/ValidityTimeframe'}
        validity_day_of_week: {type: array, items: {type: integer}, description: 'The valid days of the week, from 0 (Sunday) to 6 (Saturday).'}
        validity_hours: {$ref: '#/components/schemas/ValidityHours'}
        metadata: {type: object}
    EarningSourceAsked:
      description: The source details to set on an earning rule.
      type: object
      properties:
        banner: {type: string}
    EarningRuleUpdate:
      description: 'Parameters for updating an earning rule. `loyalty` is replaced entirely, and `null` clears a field.'
      type: object
      properties:
        loyalty: {$ref: '#/components/schemas/EarnedPoints'}
        validation_rule_id: {type: [string, 'null'], maxLength: 255}
        source: {$ref: '#/components/schemas/EarningSourceAsked'}
        active: {type: boolean}
        start_date: {type: [string, 'null'], format: date-time}
        expiration_date: {type: [string, 'null'], format: date-time}
        pending_points: {$ref: '#/components/schemas/PendingPeriod', description: 'Set to `null` to credit points immediately.'}
        expiration_rules: {$ref: '#/components/schemas/PointsExpiration', description: 'Set to `null` to use the program''s policy.'}
        validity_timeframe: {oneOf: [{$ref: '#/components/schemas/ValidityTimeframe'}, {type: 'null'}]}
        validity_day_of_week: {type: [array, 'null'], items: {type: integer}}
        validity_hours: {oneOf: [{$ref: '#/components/schemas/ValidityHours'}, {type: 'null'}]}
        metadata: {type: [object, 'null']}
    PointsEstimateRequest:
      description: The order to estimate points for. Send only its ID or source ID to use a stored order.
      type: object
      required: [order]
      properties:
        customer: {$ref: '#/components/schemas/CustomerRequest'}
        order: {$ref: '#/components/schemas/Order'}
    PointsEstimate:
      description: The points that an order would earn if paid now.
      type: object
      required: [campaign, points_estimation, member]
      properties:
        campaign: {$ref: '#/components/schemas/EstimatedProgram'}
        points_estimation: {type: integer}
        member: {type: boolean, description: 'Whether the customer has a card. Without one, they earn points only if the program has `auto_join`. *Scrip extension.*'}
    EstimatedProgram:
      description: The program that an estimate applies to.
      type: object
      required: [id, name, object]
      properties:
        id: {type: string}
        name: {type: string}
        object: {type: string, const: campaign}
    LoyaltyTier:
      description: A program level with its own earning rates and reward prices.
      type: object
      required: [id, name, campaign_id, points, config, earning_rules, rewards, metadata, created_at, object]
      properties:
        id: {type: string}
        name: {type: string}
        campaign_id: {type: string}
        points: {$ref: '#/components/schemas/TierPoints'}
        config: {$ref: '#/components/schemas/TierConfig'}
        earning_rules: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'Overrides, keyed by earning rule ID.'}
        rewards: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'Overrides, keyed by reward or assignment ID.'}
        metadata: {type: object}
        created_at: {type: string, format: date-time}
        object: {type: string, const: loyalty_tier}
    LoyaltyTierList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/LoyaltyTier'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    LoyaltyTierCreate:
      description: Parameters for creating a loyalty tier.
      type: object
      required: [name, points]
      properties:
        name: {type: string, maxLength: 200}
        points: {$ref: '#/components/schemas/TierPoints'}
        earning_rules: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'Overrides, keyed by earning rule ID.'}
        rewards: {type: object, additionalProperties: {$ref: '#/components/schemas/TierMapping'}, description: 'Overrides, keyed by reward or assignment ID.'}
        metadata: {type: object}
    TierPoints:
      description: 'The inclusive point range of a tier. Omit `to` for no upper limit.'
      type: object
      required: [from]
      properties:
        from: {type: integer, minimum: 0}
        to: {type: integer, minimum: 0}
    TierConfig:
      description: 'A copy of the tier''s point range.'
      type: object
      required: [points]
      properties:
        points: {$ref: '#/components/schemas/TierPoints'}
    TierMapping:
      description: 'How a tier modifies points: by a multiplier or with a fixed value.'
      type: object
      required: [type]
      properties:
        type: {type: string, enum: [MULTIPLY, CUSTOM]}
        multiplier: {type: number, minimum: 0, maximum: 1000, description: 'The multiplier, with up to two decimal places.'}
        points: {type: integer, minimum: 0}
    TiersExpiration:
      description: How members qualify for tiers and how long they keep them.
      type: object
      properties:
        qualification_type: {type: string, enum: [BALANCE, POINTS_IN_PERIOD]}
        qualification_period: {type: string, enum: [MONTH, QUARTER, HALF_YEAR, YEAR]}
        start_date: {$ref: '#/components/schemas/TierStart'}
        expiration_date: {$ref: '#/components/schemas/TierEnd'}
    TierStart:
      description: When a tier takes effect.
      type: object
      properties:
        type: {type: string, enum: [IMMEDIATE]}
    TierEnd:
      description: When a tier expires.
      type: object
      properties:
        type: {type: string, enum: [BALANCE_DROP, CUSTOM, END_OF_PERIOD, END_OF_NEXT_PERIOD]}
        extend: {type: string, maxLength: 64, description: 'An extension, as an ISO 8601 duration.'}
        rounding: {$ref: '#/components/schemas/TierRounding'}
    TierRounding:
      description: 'Extends a tier to the end of the month, quarter, half-year or year.'
      type: object
      properties:
        type: {type: string, enum: [MONTH, QUARTER, HALF_YEAR, YEAR, CUSTOM]}
        strategy: {type: string, enum: [END]}
        unit: {type: string, enum: [MONTH]}
        value: {type: integer, minimum: 0, maximum: 11, description: 'For `CUSTOM`, the month to extend to, where 0 is January.'}
    EarningRuleList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/EarningRule'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    Reward:
      description: A reward that loyalty members can buy with points.
      type: object
      required: [attributes, created_at, id, metadata, name, object, parameters, redeemed, stock, type]
      properties:
        id: {type: string}
        name: {type: string}
        stock: {type: [integer, 'null'], description: '`null`, because stock is not tracked.'}
        redeemed: {type: [integer, 'null'], description: '`null`, because stock is not tracked.'}
        attributes: {$ref: '#/components/schemas/RewardAttributes'}
        metadata: {type: object}
        type: {type: string, enum: [CAMPAIGN, COIN, MATERIAL]}
        parameters: {$ref: '#/components/schemas/RewardParameters'}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        object: {type: string, const: reward}
    RedeemedReward:
      description: The reward that the points were spent on.
      type: object
      required: [attributes, created_at, id, metadata, name, object, parameters, redeemed, stock, type, assignment_id]
      properties:
        id: {type: string, description: 'The ID of the reward.'}
        name: {type: string, description: 'The display name.'}
        stock: {type: [integer, 'null'], description: '`null`, because stock is not tracked.'}
        redeemed: {type: [integer, 'null'], description: '`null`, because stock is not tracked.'}
        attributes: {$ref: '#/components/schemas/RewardAttributes'}
        metadata: {type: object, description: 'Your own key-value data.'}
        type: {type: string, enum: [CAMPAIGN, COIN, MATERIAL], description: 'A code from a campaign, a payment with points, or a product.'}
        parameters: {$ref: '#/components/schemas/RewardParameters'}
        created_at: {type: string, format: date-time, description: 'When it was created.'}
        updated_at: {type: string, format: date-time, description: 'When it was last changed.'}
        object: {type: string, const: reward, description: 'The type of this object.'}
        assignment_id: {type: string, description: 'The ID of the reward''s assignment to the program.'}
        voucher: {$ref: '#/components/schemas/Voucher', description: 'The code issued to the member.'}
    RewardAttributes:
      description: Display attributes of a reward.
      type: object
      properties:
        image_url: {type: string, maxLength: 2048, description: 'The URL of an image.'}
        description: {type: string, description: 'A free-text description.'}
    RewardParameters:
      description: 'The benefit of a reward: a campaign code, a product or a payment toward an order.'
      type: object
      properties:
        campaign: {$ref: '#/components/schemas/RewardCampaign'}
        product: {$ref: '#/components/schemas/RewardProduct'}
        coin: {$ref: '#/components/schemas/RewardCoin'}
    RewardCoin:
      description: 'The rate for paying with points: `points_ratio` points (default 1) are worth `exchange_ratio`.'
      type: object
      required: [exchange_ratio]
      properties:
        exchange_ratio: {type: number, description: 'The value in major units of the project''s currency, with up to two decimal places: 20 means 20.00.'}
        points_ratio: {type: integer, minimum: 1, description: 'The number of points that are worth `exchange_ratio`.'}
    RewardCampaign:
      description: 'The `AUTO_UPDATE` campaign that supplies reward codes. `type` is derived from the campaign.'
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The ID of the campaign.'}
        type: {type: string, maxLength: 255, description: 'The type of the campaign.'}
    RewardProduct:
      description: The product or SKU given as a reward.
      type: object
      properties:
        id: {type: string, maxLength: 255, description: 'The ID of the product.'}
        sku_id: {type: string, maxLength: 255, description: 'The SKU, by its ID or your source ID.'}
    RewardPut:
      description: Parameters for creating or updating a reward. Omitted fields are unchanged.
      type: object
      properties:
        name: {type: string, maxLength: 255}
        updated_at: {type: string, format: date-time, description: 'The timestamp of the version that you retrieved. If the request would overwrite a later change, it fails with `outdated_copy`.'}
        created_at: {type: string, format: date-time, description: 'Marks the request as a retrieved copy. Without `updated_at`, the copy is assumed to predate all updates.'}
        parameters: {$ref: '#/components/schemas/RewardParameters'}
        attributes: {$ref: '#/components/schemas/RewardAttributes'}
        metadata: {type: object}
    RewardAssignment:
      description: The assignment of a reward to a program, with its price in points.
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
      description: The pricing of a reward assignment.
      type: object
      properties:
        loyalty: {$ref: '#/components/schemas/RewardPrice'}
    RewardPrice:
      description: The price, in points.
      type: object
      properties:
        points: {type: integer, minimum: 1}
    RewardAssign:
      description: Parameters for creating or updating an assignment. Specify whichever of the program and the reward is not in the path.
      type: object
      properties:
        campaign: {type: string, maxLength: 255}
        reward: {type: string, maxLength: 255}
        parameters: {$ref: '#/components/schemas/AssignmentParameters'}
    MemberReward:
      description: A reward available to a member.
      type: object
      required: [assignment, object, reward]
      properties:
        reward: {$ref: '#/components/schemas/Reward'}
        assignment: {$ref: '#/components/schemas/RewardAssignment'}
        object: {type: string, enum: [loyalty_reward, loyalty_tier_reward]}
    RewardList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Reward'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    RewardAssignmentList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/RewardAssignment'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    MemberRewardList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/MemberReward'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    PublicationCreate:
      description: 'Parameters for assigning codes. Specify `voucher` or `campaign`. These and `customer` also accept retrieved objects.'
      type: object
      required: [customer]
      properties:
        customer: {oneOf: [{$ref: '#/components/schemas/CustomerRequest'}, {type: string, description: 'The customer''s source ID or ID.'}]}
        voucher:
          description: The code to assign.
          oneOf: [{type: string}, {type: object, properties: {code: {type: string}}}]
        campaign:
          description: The name or ID of the campaign to take unassigned codes from.
          oneOf:
            - {type: string}
            - {type: object, properties: {name: {type: string}, id: {type: string}, count: {type: integer, minimum: 1, maximum: 50, default: 1}}}
        source_id: {type: string, maxLength: 255, description: 'Your identifier for the publication. Repeating it within a campaign returns the original publication.'}
        join_once: {type: boolean, description: 'Same as the `join_once` query parameter. *Scrip extension.*'}
        channel: {type: string, maxLength: 255}
        metadata: {type: object}
    PublishedTo:
      description: 'The customer of a publication. Some fields are placeholders for strict clients; use `GET /v1/customers/{customerId}` for their values.'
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
      description: The assignment of codes to a customer. Codes are shown in their current state.
      type: object
      required: [id, object, created_at, customer_id, source_id, channel, metadata, result, customer, vouchers_id]
      properties:
        id: {type: string}
        object: {type: string, const: publication}
        created_at: {type: string, format: date-time}
        customer_id: {type: string}
        tracking_id: {type: string, description: 'The source ID of the customer.'}
        source_id: {type: [string, 'null']}
        channel: {type: string}
        metadata: {type: object}
        result: {type: string, enum: [SUCCESS]}
        customer: {$ref: '#/components/schemas/PublishedTo'}
        vouchers_id: {type: array, items: {type: string}}
        voucher: {$ref: '#/components/schemas/Voucher', description: 'The voucher of a single-code publication.'}
        vouchers: {type: array, items: {type: string}, description: 'The codes of a multi-code publication.'}
        replayed: {type: boolean, description: 'Whether the customer already had this publication. If so, nothing was changed. *Scrip extension.*'}
    HeldRedeemable:
      description: 'A code in a customer''s wallet.'
      type: object
      required: [id, created_at, redeemable_id, redeemable_object, customer_id, holder_role, voucher_type, redeemable, object]
      properties:
        id: {type: string}
        created_at: {type: string, format: date-time, description: 'When the code was assigned.'}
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
      description: A code and whether it can currently be used.
      type: object
      required: [type, voucher, status]
      properties:
        type: {type: string, const: voucher}
        voucher: {$ref: '#/components/schemas/Voucher'}
        status: {type: string, enum: [ACTIVE, USED, DISABLED, NOT_ACTIVE_YET, EXPIRED, NO_BALANCE]}
    PublicationList:
      description: A page of results.
      type: object
      required: [object, data_ref, publications, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: publications}
        publications: {type: array, items: {$ref: '#/components/schemas/Publication'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'The value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    RedeemableList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/HeldRedeemable'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'The value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    VoucherList:
      description: A page of results.
      type: object
      required: [object, data_ref, vouchers, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: vouchers}
        vouchers: {type: array, items: {$ref: '#/components/schemas/Voucher'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    CampaignList:
      description: A page of results.
      type: object
      required: [object, data_ref, campaigns, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: campaigns}
        campaigns: {type: array, items: {$ref: '#/components/schemas/Campaign'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    RedemptionList:
      description: A page of results.
      type: object
      required: [object, data_ref, redemptions, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: redemptions}
        redemptions: {type: array, items: {oneOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/Rollback'}]}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    VoucherRedemptionList:
      description: A page of results.
      type: object
      required: [object, data_ref, redemption_entries, total, has_more, quantity, redeemed_quantity, url]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: redemption_entries}
        redemption_entries: {type: array, items: {oneOf: [{$ref: '#/components/schemas/Redemption'}, {$ref: '#/components/schemas/Rollback'}]}}
        url: {type: string, description: 'The path of this list.'}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
        quantity: {type: [integer, 'null']}
        redeemed_quantity: {type: integer}
        redeemed_amount: {type: integer}
    CustomerList:
      description: A page of results.
      type: object
      required: [object, data_ref, customers, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: customers}
        customers: {type: array, items: {$ref: '#/components/schemas/Customer'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    AsyncActionList:
      description: A page of results.
      type: object
      required: [object, data_ref, async_actions, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: async_actions}
        async_actions: {type: array, items: {$ref: '#/components/schemas/AsyncAction'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    TransactionList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Transaction'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    EventList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Event'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
    FindRequest:
      description: 'Request body of `POST /v1/find`.'
      type: object
      required: [text]
      properties:
        text: {type: string, maxLength: 255, description: 'The search text: a code or its last four characters; a customer ID, email address or phone number; an order number; a redemption or request ID; or part of a campaign name.'}
    Found:
      description: A summary of a search result. Retrieve the resource for its details.
      type: object
      required: [object, by]
      properties:
        object: {type: string, enum: [campaign, customer, order, product, redemption, redemption_rollback, refusal, voucher]}
        id: {type: string, description: 'The resource ID. For a decline, the voucher ID.'}
        by: {type: string, enum: [id, code, last_four, source_id, email, phone, name, customer, request_id, barcode], description: 'The attribute that matched. For a code, `customer` means that its owner matched.'}
        code: {type: string}
        campaign: {type: string}
        name: {type: string}
        source_id: {type: string, description: 'The source ID. For a decline, the order number.'}
        email: {type: string}
        type: {type: string}
        status: {type: string, description: 'For a voucher, `DELETED` or omitted. Users who can read liability can find deleted gift cards, and retrieve their ledgers and timelines by ID.'}
        key: {type: string, description: 'The error key of a declined redemption.'}
        amount: {type: integer, description: 'The order amount or card balance.'}
        currency: {type: string}
        created_at: {type: string, format: date-time}
    FoundList:
      description: The search results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Found'}}
        total: {type: integer, minimum: 0}
        has_more: {type: boolean}
    Refusal:
      description: A declined redemption or validation, stored by the node that declined it. Declines change no data and do not appear in redemption lists.
      type: object
      required: [object, key, created_at]
      properties:
        object: {type: string, const: refusal}
        operation: {type: string, enum: [redemption, validation]}
        key: {type: string, description: 'The error key that was returned.'}
        limit_scope: {$ref: '#/components/schemas/LimitScope'}
        cause: {$ref: '#/components/schemas/RefusalCause'}
        validation_rule_id: {type: string, description: 'The ID of the validation rule that failed.'}
        code_last_four: {type: string, description: 'The last four characters of the submitted code. Omitted for short codes.'}
        voucher_id: {type: string}
        campaign_id: {type: string}
        customer_id: {type: string}
        order_source_id: {type: string}
        has_order: {type: boolean, description: 'For console users, whether an order with this number exists. Declined requests do not create orders.'}
        branch_id: {type: string, description: 'The store where the redemption was declined, if any.'}
        request_id: {type: string}
        created_at: {type: string, format: date-time}
    RefusalCause:
      type: string
      description: |
        The specific cause of a decline, where the error key is ambiguous. New values may be added.

        - A limit scope: that limit was reached or fully reserved.

        - `paused`: the campaign was paused.

        - `least_amount`, `least_quantity`, `too_much`, `goods_missing`, `goods_excluded`: the first cart requirement
          that failed.

        - `first_order`: the customer had ordered before.

        - `rule`: another validation rule condition failed.

        - `other_holder`: the code belongs to another customer.

        - `code_off`, `code_not_begun`, `code_ended`: the code itself, rather than its campaign, was disabled, not yet
          valid or expired.
    RefusalList:
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more, as_of, since, dropped]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/Refusal'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time that the response reflects.'}
        since: {type: string, format: date-time, description: 'The time since which all nodes have records.'}
        dropped: {type: integer, minimum: 0, description: 'The number of declines evicted since then.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not respond. Their declines are not included.'}
    RefusalCounts:
      description: Decline counts from all nodes.
      type: object
      required: [object, data_ref, data, total, as_of, since, may_miss_seconds]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/RefusalCount'}}
        total: {type: integer, minimum: 0, description: 'The sum of all counts, not the number of rows.'}
        as_of: {type: string, format: date-time, description: 'The time up to which declines are counted, except for `may_miss_seconds`.'}
        since: {type: string, format: date-time, description: 'The earliest time for which decline counts are complete.'}
        may_miss_seconds: {type: integer, minimum: 0, description: 'The number of seconds in the range whose counts may have been lost in crashes.'}
        missing_nodes: {type: array, items: {type: string}, description: 'Nodes that did not respond. Their declines are not included.'}
    RefusalCount:
      description: The decline count for one interval, campaign, error key and operation.
      type: object
      required: [key, operation, count]
      properties:
        time: {type: string, format: date-time, description: 'The start of the interval. Omitted if it covers the whole range.'}
        campaign_id: {type: string}
        key: {type: string}
        cause: {$ref: '#/components/schemas/RefusalCause'}
        operation: {type: string, enum: [redemption, validation]}
        count: {type: integer, minimum: 0}
    Liability:
      description: Outstanding gift card liability and its movements over a period.
      type: object
      required: [object, as_of, data]
      properties:
        object: {type: string, const: liability}
        campaign_id: {type: string, description: 'Included if the report is filtered by campaign.'}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        as_of: {type: string, format: date-time, description: 'The time up to which the data is complete. Once it reaches `to`, the result is final.'}
        data: {type: array, items: {$ref: '#/components/schemas/CurrencyLiability'}}
        origins: {type: array, items: {$ref: '#/components/schemas/OriginLiability'}, description: 'A breakdown by source of funds. The rows for each currency add up to its row in `data`.'}
    Branch:
      description: 'A store. Inactive stores cannot redeem or sell. To act for a store, send the `X-Scrip-Branch` header.'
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
      description: A register in a store. Requests from its API keys and users are attributed to it.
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
      description: Parameters for creating or updating a register. Lists are replaced entirely. A key or user can belong to one register per project.
      type: object
      properties:
        source_id: {type: string, maxLength: 255}
        name: {type: string, maxLength: 100}
        branch_id: {type: string, maxLength: 255}
        key_ids: {type: array, items: {type: string, maxLength: 255}}
        member_ids: {type: array, items: {type: string, maxLength: 255}}
        active: {type: boolean}
    BranchBudget:
      description: 'A store''s limit usage. The entry without `branch_id` covers redemptions outside any store.'
      type: object
      required: [limits]
      properties:
        branch_id: {type: string}
        branch: {type: string}
        limits: {type: array, items: {$ref: '#/components/schemas/LimitUsage'}}
    DaySums:
      description: 'Daily totals. In each currency, registers add up to their store, and stores to the total. Once `as_of` reaches `to`, the figures are final. In a register''s report, `till` and `branch` identify the caller''s location.'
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
      description: 'Totals in minor units. A store row without `branch_id`, or a register row without `till_id`, covers unattributed activity. Reversals count where and when they occur.'
      type: object
      required: [canceled_amount, cards_canceled, cards_sold, currency, discount_amount, discount_back_amount, gift_amount, gift_back_amount, goodwill_amount, redemptions, refund_amount, return_fee_amount, rollbacks, sold_amount, store_credit_amount]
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
        cards_canceled: {type: integer, format: int64, description: 'Sold cards that were returned, removed from their order, or canceled with it.'}
        canceled_amount: {type: integer, format: int64}
        goodwill_amount: {type: integer, format: int64, description: 'Refunds without a return.'}
        return_fee_amount: {type: integer, format: int64, description: 'Fees that were kept from returns.'}
        store_credit_amount: {type: integer, format: int64, description: 'Refunds of either kind that were paid as store credit.'}
        refund_amount: {type: integer, format: int64, description: 'The cash that returns, order changes and cancellations have refunded. It includes goodwill, but no rollback.'}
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
      description: A gift card with its balance at the given time. All other fields are current.
      required: [voucher_id, code, origin, currency, owed, created_at]
      properties:
        voucher_id: {type: string}
        code: {type: string}
        campaign_id: {type: string}
        campaign: {type: string}
        origin: {type: string}
        currency: {type: string}
        owed: {type: integer, format: int64, description: 'The outstanding balance, in minor units.'}
        created_at: {type: string, format: date-time}
        expiration_date: {type: string, format: date-time}
        deleted: {type: boolean, description: 'Whether the card has since been deleted.'}
    CurrencyLiability:
      description: 'The liability in one currency, in minor units: `closing = opening + issued + added - removed - redeemed + refunded - deleted`.'
      type: object
      required: [currency, opening, issued, added, removed, redeemed, refunded, deleted, closing]
      properties:
        currency: {type: string}
        opening: {type: integer}
        issued: {type: integer, minimum: 0, description: 'The initial value of created, generated and imported cards.'}
        added: {type: integer, minimum: 0, description: 'Credits to existing cards, excluding rollbacks.'}
        removed: {type: integer, minimum: 0, description: 'Debits from cards, excluding redemptions.'}
        redeemed: {type: integer, minimum: 0}
        refunded: {type: integer, minimum: 0, description: 'Refunds from rollbacks.'}
        deleted: {type: integer, minimum: 0, description: 'The remaining balance of cards deleted individually or with their campaign.'}
        closing: {type: integer}
        issued_sold: {type: integer, minimum: 0, description: 'The part of `issued` that was sold in orders.'}
        added_sold: {type: integer, minimum: 0, description: 'The part of `added` that was sold in orders, such as blank card activations.'}
        added_goodwill: {type: integer, minimum: 0, description: 'The part of `added` that was goodwill.'}
        added_replaced: {type: integer, minimum: 0, description: 'The part of `added` transferred from lost cards.'}
        removed_canceled: {type: integer, minimum: 0, description: 'The part of `removed` due to canceled sales.'}
        removed_replaced: {type: integer, minimum: 0, description: 'The part of `removed` transferred to replacement cards.'}
    OriginLiability:
      description: 'The liability for one currency and source of funds. For imported cards, `issued` is the opening balance at import, not a sale.'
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
      description: A page of results.
      type: object
      required: [object, data_ref, data, total, has_more]
      properties:
        object: {type: string, const: list}
        data_ref: {type: string, const: data}
        data: {type: array, items: {$ref: '#/components/schemas/APIKey'}}
        total: {type: integer, minimum: 0}
        total_is_estimate: {type: boolean, description: '`true` if `total` is an estimate, and otherwise omitted.'}
        has_more: {type: boolean}
        next_cursor: {type: string, description: 'An opaque value to pass as `cursor` for the next page.'}
        more_starting_after: {type: string, description: 'For transaction lists, the value to pass as `starting_after_id` for the next page.'}
        as_of: {type: string, format: date-time, description: 'The time up to which the response is complete. Omitted for linearizable reads.'}
