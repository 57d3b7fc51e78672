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

    public function validation(): array
    {
        return $this->post('/v1/validations', [
            'options' => ['application_mode' => 'PARTIAL'],
            'redeemables' => array_map(Wire::voucher(...), $this->codes),
            'customer' => Wire::customer($this->cart),
            'session' => $this->placed() ? null : Wire::session($this->cart['id'], $this->cart['paying'] ?? null),
            'order' => Wire::omitNulls(['source_id' => $this->cart['orderId'] ?? null]) + $this->order(),
        ]);
    }

    /** Previews a change to a placed order. Unlike a validation, it uses the terms at the time of sale. */
    public function dryChange(): array
    {
        $body = ['dry' => true, 'redeemables' => array_map(Wire::voucher(...), $this->codes), 'order' => $this->order()];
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
        $added = [];
        // Iterate in application order: each result includes the lines added by earlier codes.
        foreach (self::verdicts($body) as $verdict) {
            $code = $open[Wire::folded($verdict['id'])] ?? null;
            unset($open[Wire::folded($verdict['id'])]);
            if ($code !== null) {
                $quote = $this->withVerdict($quote, $code, $verdict, $added);
            }
        }
        if ($open !== []) {
            throw new UnexpectedValueException('the response has no result for one of the codes');
        }
        return $quote;
    }

    public static function verdicts(array $body): array
    {
        $redeemed = array_map(static fn (array $redemption): array => [
            'id' => $redemption['voucher']['code'] ?? '',
            'status' => 'APPLICABLE',
            'order' => $redemption['order'] ?? [],
            'result' => ['discount' => $redemption['voucher']['discount'] ?? null],
        ], $body['redemptions'] ?? []);
        return array_merge($redeemed, $body['redeemables'] ?? [], $body['inapplicable_redeemables'] ?? [], $body['skipped_redeemables'] ?? []);
    }

    public function refusal(string $code, array $verdict): array
    {
        return Reasons::refusal($code, $verdict['result']['error'] ?? $verdict['result']['details'] ?? [], $this->language);
    }

    /** @param array<int, int> $added the free units of each added line so far */
    private function withVerdict(array $quote, string $code, array $verdict, array &$added): array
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
        $items = $verdict['order']['items'] ?? [];
        $gifts = self::gifts($code, array_slice($items, count($this->order()['items'])), $added);
        array_push($quote['gifts'], ...$gifts);
        $quote['discounts'][] = Kept::withGifts($this->cart, $this->discount($code, $verdict['result']['discount'], $items), $gifts);
        return $quote;
    }

    private function discount(string $code, array $terms, array $items): array
    {
        $share = static function (int $at, int $most) use ($items): int {
            $share = Money::whole($items[$at]['total_applied_discount_amount'] ?? 0, 'a share');
            return isset($items[$at]) && $share >= 0 && $share <= $most ? $share : throw new UnexpectedValueException("line $at of the response does not match the cart");
        };
        $lines = [];
        foreach ($this->bought() as $at => $line) {
            $lines[$line['id']] = $share($at, $line['amount']);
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
            $quantity = ($item['discount_quantity'] ?? 0) - ($added[$at] ?? 0);
            $id = $item['sku']['source_id'] ?? $item['product']['source_id'] ?? $item['source_id'] ?? $item['sku_id'] ?? $item['product_id'] ?? null;
            if ($quantity > 0 && $id !== null && ($item['product_id'] ?? null) !== Wire::SHIPPING) {
                $added[$at] = $item['discount_quantity'];
                $gifts[] = ['code' => $code, 'id' => $id, 'quantity' => $quantity];
            }
        }
        return $gifts;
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
