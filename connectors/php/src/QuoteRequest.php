<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;
use UnexpectedValueException;

/**
 * Builds a cart's validation request, and converts the response to discounts per line.
 *
 * @internal
 */
final class QuoteRequest
{
    /** The server's limits. More codes would fail the whole request, including the valid ones. */
    private const CODES_MAX = 30;
    private const CODE_POINTS_MAX = 128;
    private const UNAVAILABLE_GIFTS_MAX = 100;

    /** @var list<string> the codes to validate */
    public readonly array $codes;
    /** @var list<array<string, mixed>> the declines of the other codes */
    public readonly array $declinedLocally;
    public readonly array $cart;
    /** The gift card to reserve. */
    public readonly ?array $card;
    /** The validation error in the shop's input. A retry would not help, so every code is declined. */
    public readonly ?string $inputError;

    public function __construct(array $cart, public readonly string $language, ?array $card = null)
    {
        try {
            [$this->cart, $this->card, $this->inputError] = [Input::cart($cart), $card === null ? null : Input::card($card), null];
        } catch (RangeException $error) {
            [$this->cart, $this->card, $this->inputError] = [['currency' => '', 'lines' => []], null, $error->getMessage()];
        }
        $typed = $card === null ? (array) ($cart['codes'] ?? []) : [is_scalar($card['code'] ?? null) ? $card['code'] : ''];
        $codes = [];
        $declinedLocally = [];
        foreach (array_map('strval', array_filter($typed, 'is_scalar')) as $code) {
            $key = match (true) {
                $this->inputError !== null => 'wrong_input',
                !self::mayBeCode($code) => 'not_found',
                in_array(Wire::folded($code), array_map(Wire::folded(...), $codes), true) => 'duplicate',
                count($codes) === self::CODES_MAX => 'not_applicable',
                default => null,
            };
            if ($key === null) {
                $codes[] = $code;
            } else {
                $declinedLocally[] = Reasons::refusal($code, ['key' => $key], $language) + Wire::omitNulls(['cause' => $this->inputError]);
            }
        }
        $this->codes = $codes;
        $this->declinedLocally = $declinedLocally;
    }

    public static function mayBeCode(string $code): bool
    {
        return mb_check_encoding($code, 'UTF-8') && preg_match('/^\P{Cc}{1,' . self::CODE_POINTS_MAX . '}$/uD', Wire::folded($code)) === 1;
    }

    public function placed(): bool
    {
        return $this->cart['placed'] ?? false;
    }

    /** A cart without purchased items gets no promotions. */
    public function selectsPromotions(): bool
    {
        return ($this->cart['automaticPromotions'] ?? false) && $this->bought() !== [];
    }

    public function needsRequest(): bool
    {
        return $this->codes !== [] || $this->selectsPromotions();
    }

    public function withoutPromotions(): self
    {
        return new self(['automaticPromotions' => false] + $this->cart, $this->language);
    }

    /** Returns the request without the option that a server rejected, if there is one. */
    public function withoutUnsupported(array $error): ?self
    {
        if (($error['key'] ?? '') !== 'not_supported' || !$this->selectsPromotions()) {
            return null;
        }

        if (($error['field'] ?? '') === 'options.unavailable_gifts' && isset($this->cart['unavailableGifts'])) {
            return new self(['unavailableGifts' => null] + $this->cart, $this->language);
        }

        // A placed order must keep its promotions.
        return $this->placed() ? null : $this->withoutPromotions();
    }

    /** Returns the gifts with which an order change must be quoted again, if any. */
    public function giftsToList(array $response, array $quote): ?ListedGifts
    {
        return ListedGifts::mistakenIn($this, $response, $quote);
    }

    public function reservesPromotions(): bool
    {
        return ($this->cart['paying'] ?? false) && !$this->placed() && $this->selectsPromotions();
    }

    /** @return list<string> the promotions among the discounts that this request reserves */
    public function reservedPromotions(array $discounts): array
    {
        return $this->reservesPromotions() ? Wire::promotionIds($discounts) : [];
    }

    /** Scrip gives a validation with a session the priority of a checkout, so a cart sends one only to reserve or release. */
    public function validation(?array $last, bool $allowStale): array
    {
        $reserves = $this->codes !== [] || $this->reservesPromotions();
        $releases = !empty($last['basis']['reserved']) || isset($last['basis']['paymentStarted']);
        $needsSession = !$this->placed() && ($reserves || $releases);

        // The price of an order edit is final: no reservation verifies it.
        $query = $allowStale && !$needsSession && !$this->placed() ? StaleTransport::QUERY : '';

        return $this->post("/v1/validations$query", [
            'options' => ['application_mode' => 'PARTIAL'] + $this->selection(),
            'redeemables' => array_map(Wire::voucher(...), $this->codes),
            'customer' => Wire::customer($this->cart),
            'session' => $needsSession ? Wire::session($this->cart['id'], $this->cart['paying'] ?? null) : null,
            'order' => Wire::omitNulls(['source_id' => $this->cart['orderId'] ?? null]) + $this->order(),
        ]);
    }

    /** Previews a change to a placed order. Unlike a validation, it uses the terms at the time of sale. */
    public function dryChange(): array
    {
        $body = ['dry' => true, 'options' => $this->selection() ?: null, 'redeemables' => array_map(Wire::voucher(...), $this->codes), 'order' => $this->order()];
        return $this->post('/v1/orders/' . rawurlencode($this->cart['orderId']) . '/changes', $body);
    }

    /** Omits the order ID and uses the shop's balance due, which is authoritative, as the amount. */
    public function hold(array $card, string $session): array
    {
        return $this->post('/v1/validations', [
            'redeemables' => [Wire::voucher($card['code'], ['pin' => Wire::text($card['pin'] ?? null)])],
            'customer' => Wire::customer($this->cart),
            'session' => Wire::session($session, $this->cart['paying'] ?? true),
            'order' => $this->order() + ['amount' => $card['due']],
        ]);
    }

    /** Throws if the response does not match the cart. */
    public function read(array $body, int $now): array
    {
        $quote = ['source' => 'scrip', 'discounts' => [], 'gifts' => [], 'refused' => [], 'basis' => Kept::basis($this->cart, $now)];
        $open = array_combine(array_map(Wire::folded(...), $this->codes), $this->codes);
        $accepted = [];
        $tiers = [];
        foreach (self::verdicts($body) as $verdict) {
            if (($verdict['object'] ?? '') === Wire::TIER) {
                $tiers[$verdict['id']] = $verdict['result']['discount'] ?? [];
                continue;
            }

            $code = $open[Wire::folded($verdict['id'])] ?? null;
            unset($open[Wire::folded($verdict['id'])]);
            if ($code !== null) {
                $quote = $this->withVerdict($quote, $code, $verdict, $accepted);
            }
        }
        if ($open !== []) {
            throw new UnexpectedValueException('the response has no result for one of the codes');
        }

        $benefits = $this->selectsPromotions() ? $this->benefitsOfOffers($accepted, $tiers, $body['order'] ?? []) : $this->benefitsOfCodes($accepted);
        foreach ($benefits as [$discount, $gifts]) {
            array_push($quote['gifts'], ...$gifts);
            $quote['discounts'][] = Kept::withGifts($this->cart, $discount, $gifts);
        }
        array_push($quote['basis']['reserved'], ...$this->reservedPromotions($quote['discounts']));

        return $quote;
    }

    public static function verdicts(array $body): array
    {
        $redeemed = array_map(static fn (array $redemption): array => [
            'id' => Wire::codeOf($redemption),
            'object' => isset($redemption['promotion_tier']) ? Wire::TIER : 'voucher',
            'status' => 'APPLICABLE',
            'order' => $redemption['order'] ?? [],
            'result' => ['discount' => $redemption['promotion_tier']['action']['discount'] ?? $redemption['voucher']['discount'] ?? null],
        ], $body['redemptions'] ?? []);
        return array_merge($redeemed, $body['redeemables'] ?? [], $body['inapplicable_redeemables'] ?? [], $body['skipped_redeemables'] ?? []);
    }

    public static function cardVerdict(array $body): array
    {
        return self::verdicts($body)[0] ?? throw new UnexpectedValueException('the response has no result for the gift card');
    }

    public function refusal(string $code, array $verdict): array
    {
        return Reasons::refusal($code, $verdict['result']['error'] ?? $verdict['result']['details'] ?? [], $this->language);
    }

    /** @param list<array{code: string, terms: array, items: array}> $accepted the discount codes so far */
    private function withVerdict(array $quote, string $code, array $verdict, array &$accepted): array
    {
        if ($verdict['status'] !== 'APPLICABLE') {
            $quote['refused'][] = $this->refusal($code, $verdict);
            return $quote;
        }
        if (!$this->placed()) {
            $quote['basis']['reserved'][] = $code;
        }
        if (!isset($verdict['result']['discount'])) {
            $quote['refused'][] = Reasons::refusal($code, ['key' => isset($verdict['result']['gift']) ? 'gift_card' : 'not_supported'], $this->language);
            return $quote;
        }
        $accepted[] = ['code' => $code, 'terms' => $verdict['result']['discount'], 'items' => $verdict['order']['items'] ?? []];
        return $quote;
    }

    /** Yields each code's discount and gifts. Each result includes the lines added by earlier codes. */
    private function benefitsOfCodes(array $accepted): iterable
    {
        $added = [];

        foreach ($accepted as $one) {
            $shares = array_map(static fn (array $item): mixed => $item['total_applied_discount_amount'] ?? 0, $one['items']);
            $gifts = self::gifts($one['code'], array_slice($one['items'], count($this->order()['items'])), $added);

            yield [$this->discount($one['code'], $one['terms'], $shares), $gifts];
        }
    }

    /** Yields the discount and gifts of each promotion and code. $tiers has the promotions' terms by ID. */
    private function benefitsOfOffers(array $accepted, array $tiers, array $order): iterable
    {
        $termsOf = static fn (array $offer): array => $tiers[$offer['id']] ?? Wire::withCode($accepted, $offer['id'])['terms'] ?? [];

        $allocations = Allocation::all($order, $this->order()['items'], $termsOf);
        $codes = array_filter($allocations, static fn (Allocation $allocation): bool => $allocation->offer['object'] !== Wire::TIER);
        if (count($codes) !== count($accepted)) {
            throw new UnexpectedValueException("the response's offers do not match the codes");
        }

        foreach ($allocations as $allocation) {
            $offer = $allocation->offer;
            $isPromotion = $offer['object'] === Wire::TIER;
            $code = $isPromotion ? $offer['id'] : Wire::withCode($accepted, $offer['id'])['code'] ?? $offer['id'];

            $discount = $this->discount($code, $allocation->terms, $allocation->shares + array_fill(0, count($order['items']), 0));
            if ($isPromotion) {
                $discount['promotion'] = ['name' => $offer['display_name'] ?? $offer['name'] ?? $offer['id']];
            }

            $gifts = [];
            foreach ($allocation->added as $at => $quantity) {
                array_push($gifts, ...self::gift($code, $order['items'][$at], $quantity));
            }

            yield [$discount, $gifts];
        }
    }

    private function discount(string $code, array $terms, array $shares): array
    {
        $share = static function (int $at, int $most) use ($shares): int {
            $share = Money::whole($shares[$at] ?? 0, 'a share');
            return isset($shares[$at]) && $share >= 0 && $share <= $most ? $share : throw new UnexpectedValueException("line $at of the response does not match the cart");
        };
        $lines = [];
        foreach ($this->bought() as $at => $line) {
            $lines[$line['id']] = $share($at, max($line['amount'], 0));
        }
        $shipping = $this->cart['shipping'] ?? 0;
        $free = in_array(Wire::SHIPPING, array_column([$terms, ...$terms['units'] ?? []], 'unit_type'), true);
        return ['code' => $code, 'lines' => $lines, 'shipping' => $shipping ? $share(count($this->bought()), $shipping) : 0]
            + ($free ? ['freeShipping' => true] : []);
    }

    private static function gifts(string $code, array $items, array &$added): array
    {
        $gifts = [];
        foreach ($items as $at => $item) {
            foreach (self::gift($code, $item, ($item['discount_quantity'] ?? 0) - ($added[$at] ?? 0)) as $gift) {
                $added[$at] = $item['discount_quantity'];
                $gifts[] = $gift;
            }
        }
        return $gifts;
    }

    /** Returns one gift, or none. */
    private static function gift(string $code, array $item, int $quantity): array
    {
        $id = $item['sku']['source_id'] ?? $item['product']['source_id'] ?? $item['source_id'] ?? $item['sku_id'] ?? $item['product_id'] ?? null;
        $isGift = $quantity > 0 && $id !== null && ($item['product_id'] ?? null) !== Wire::SHIPPING;

        return $isGift ? [['code' => $code, 'id' => $id, 'quantity' => $quantity]] : [];
    }

    private function selection(): array
    {
        $gifts = array_slice(array_unique($this->cart['unavailableGifts'] ?? []), 0, self::UNAVAILABLE_GIFTS_MAX);

        return $this->selectsPromotions() ? array_filter(['automatic_promotions' => true, 'unavailable_gifts' => $gifts]) : [];
    }

    private function order(): array
    {
        $items = [...array_map(Wire::item(...), $this->bought()), ...Wire::shipping($this->cart['shipping'] ?? 0)];
        return Wire::omitNulls(['currency' => strtoupper($this->cart['currency']), 'items' => $items, 'metadata' => Wire::metadata($this->cart)]);
    }

    /** Gift lines are omitted, or a code that always adds an item would add a duplicate. */
    private function bought(): array
    {
        return array_values(array_filter($this->cart['lines'], static fn (array $line): bool => !isset($line['giftOf']) && $line['quantity'] > 0));
    }

    private function post(string $path, array $body): array
    {
        return Wire::post($path, $body, ['language' => Reasons::tagOf($this->language)]);
    }
}
