// The plugin's tables. They name orders by their code and have no foreign key, so they fit every EntityIdStrategy.
import type { RequestContext } from '@vendure/core'
import { Column, Entity, Index, PrimaryColumn } from 'typeorm'
import type { CardPayment, Quote, Row } from './connector'

/** Units of a variant that are the gift of a code. The plugin has put them into the cart, or staff into the order. */
export interface AddedGift {
  code: string
  /** As the discount names it. */
  id: string
  variantId: string
  quantity: number
}

export interface HeldCard extends CardPayment {
  /** Only of a card with a PIN: when it was typed, in milliseconds since 1970. The PIN itself is not kept. */
  pinAt?: number
}

export interface CartState {
  /** Those of the order's coupon codes that are Scrip's. The others belong to promotions of the shop. */
  codes: string[]
  /** The code of the channel in which she typed them. */
  channel: string
  quote?: Quote
  gifts: AddedGift[]
  /** By `transactionId` of the payment. They stand here since staff can read the metadata of a payment, and shoppers may write it. */
  cards: Record<string, HeldCard>
  /** Shown to staff once the order is placed. */
  warnings?: string[]
}

export const emptyCart = (ctx: RequestContext): CartState => ({ codes: [], channel: ctx.channel.code, gifts: [], cards: {} })

/** What the plugin knows of a cart with a code or a card. It stays when the cart becomes an order. */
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

  /** `marks > done`, as a column: rows stay for good, and the few that wait must be found by an index. */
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
