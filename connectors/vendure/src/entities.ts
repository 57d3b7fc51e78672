// The plugin's tables. They name orders by their code and have no foreign key, so they fit every EntityIdStrategy.
import type { RequestContext } from '@vendure/core'
import { Column, Entity, Index, PrimaryColumn } from 'typeorm'
import type { CardPayment, Quote, Row } from './connector'

/** Units of a variant that a code or promotion grants, added by the plugin or by staff. */
export interface AddedGift {
  code: string
  /** The ID used in the discount. */
  id: string
  variantId: string
  quantity: number
  /** `code` is the tier ID of an automatic promotion. */
  automatic?: boolean
}

export interface HeldCard extends CardPayment {
  /** When the PIN was entered, in Unix milliseconds. The PIN itself is not stored. */
  pinAt?: number
}

export interface CartState {
  /** The order's coupon codes that belong to Scrip rather than the shop's promotions. */
  codes: string[]
  /** The code of the channel in which they were entered. */
  channel: string
  quote?: Quote
  gifts: AddedGift[]
  /** By the payment's `transactionId`. Not stored in payment metadata, which staff can read and shoppers can write. */
  cards: Record<string, HeldCard>
  /** Shown to staff once the order is placed. */
  warnings?: string[]
}

export const emptyCart = (ctx: RequestContext): CartState => ({ codes: [], channel: ctx.channel.code, gifts: [], cards: {} })

/** The plugin's state for a cart with a code, a card or automatic promotions. It is retained for the order. */
@Entity('scrip_cart')
export class ScripCart {
  @PrimaryColumn('varchar', { length: 191 })
  orderCode!: string

  @Column('simple-json')
  state!: CartState
}

/** Drivers return a bigint as text. */
const asNumber = { to: (value: unknown) => value, from: Number }

@Entity('scrip_outbox')
export class ScripOutboxRow implements Row {
  /** The order's code. */
  @PrimaryColumn('varchar', { length: 191 })
  ref!: string

  @Column('int')
  marks!: number

  @Column('int')
  done!: number

  /** Materializes `marks > done` for an index, since rows are never deleted and few are pending. */
  @Index('scrip_outbox_waiting')
  @Column('int')
  waiting!: number

  @Column('int')
  version!: number

  @Column('bigint', { transformer: asNumber })
  notBefore!: number

  @Column('int')
  attempts!: number

  @Column('text', { nullable: true })
  problem!: string | null

  @Column('text', { nullable: true })
  note!: string | null
}

/** Cursors of the library, and the time of the installation. */
@Entity('scrip_value')
export class ScripValue {
  @PrimaryColumn('varchar', { length: 191 })
  name!: string

  @Column('text')
  value!: string
}
