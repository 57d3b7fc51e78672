// Describes variants by the current catalog, for the option catalogMetadata.
import { Injectable } from '@nestjs/common'
import {
  ConfigService,
  Facet,
  type ID,
  ProductVariant,
  type RequestContext,
  RequestContextCacheService,
  TransactionalConnection,
} from '@vendure/core'
import { type FindOptionsRelations, In } from 'typeorm'
import type { CatalogFields } from './connector'

type MetadataOf = (variantId: ID, sale: boolean) => Record<string, unknown>

/** Scrip reads this key of a line as the details of a gift card that is sold. */
const RESERVED_KEY = 'gift_card'

const sorted = (values: string[]) => [...new Set(values)].sort()

@Injectable()
export class Catalog {
  constructor(
    private readonly connection: TransactionalConnection,
    private readonly config: ConfigService,
    private readonly cache: RequestContextCacheService,
  ) {}

  async fields(ctx: RequestContext): Promise<CatalogFields> {
    const facets = (await this.facetCodes(ctx)).map((code) => [code, 'string[]'])

    return { collections: 'string[]', sale: 'boolean', ...Object.fromEntries(facets) }
  }

  /** Cached per request, because Vendure calculates an order several times. */
  read(ctx: RequestContext, variantIds: ID[]): Promise<MetadataOf> {
    return this.cache.get(ctx, `scrip-catalog:${variantIds.join()}`, () => this.load(ctx, variantIds))
  }

  private async load(ctx: RequestContext, variantIds: ID[]): Promise<MetadataOf> {
    // One join of all three would multiply their rows.
    const withValues = await this.variants(ctx, variantIds, { facetValues: { facet: true } })
    const withProduct = await this.variants(ctx, variantIds, { product: { facetValues: { facet: true } } })
    const withCollections = await this.variants(ctx, variantIds, { collections: { translations: true } })
    const facetCodes = await this.facetCodes(ctx)

    return (variantId, sale) => {
      const id = String(variantId)

      const slugs = (withCollections.get(id)?.collections ?? []).flatMap(({ translations }) => {
        const inDefaultLanguage = translations.find(
          ({ languageCode }) => languageCode === this.config.defaultLanguageCode,
        )

        return (inDefaultLanguage ?? translations[0])?.slug ?? []
      })

      const values = [...(withValues.get(id)?.facetValues ?? []), ...(withProduct.get(id)?.product.facetValues ?? [])]
      const byFacet = facetCodes.map((key) => {
        const codes = values.filter(({ facet }) => facet.code === key).map(({ code }) => code)

        // Null overrides an imported value that the product has lost.
        return [key, codes.length > 0 ? sorted(codes) : null]
      })

      // A facet keeps the key that it has in the history import.
      return { collections: sorted(slugs), sale, ...Object.fromEntries(byFacet) }
    }
  }

  private async variants(ctx: RequestContext, ids: ID[], relations: FindOptionsRelations<ProductVariant>) {
    const variants = await this.connection.getRepository(ctx, ProductVariant).find({
      where: { id: In(ids) },
      relations,
      relationLoadStrategy: 'join',
      loadEagerRelations: false,
    })

    return new Map(variants.map((variant) => [String(variant.id), variant]))
  }

  private async facetCodes(ctx: RequestContext): Promise<string[]> {
    const facets = await this.connection.getRepository(ctx, Facet).find({ loadEagerRelations: false })

    return sorted(facets.map(({ code }) => code)).filter((code) => code !== RESERVED_KEY)
  }
}
