<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * The steps that synchronize an order's redemptions with the shop's discounts and payments.
 *
 * @internal
 */
final class Redemptions
{
    public readonly Sale $sale;
    public readonly Goodwill $goodwill;
    public readonly array $basket;
    private readonly Steps $steps;
    /** @var list<array{code: string, amount: int, session: ?string}> the net amount due from each card */
    private readonly array $cards;
    private readonly int $amount;
    /** The digest of the discounts. */
    private readonly string $given;

    public function __construct(private readonly array $order, private readonly Note $note)
    {
        $this->steps = new Steps($note);
        $this->sale = Sale::kept($order);
        $this->cards = self::cardsOf($order);
        $cash = $this->sale->amount - $this->sale->discount() - array_sum(array_column($this->cards, 'amount'));
        $this->goodwill = new Goodwill($order, $cash, $note);
        // Items may be returned before the card is refunded. A card cannot pay more than the total, so the redemption overstates it.
        $over = max(0, -$cash);
        // Scrip ignores a recorded amount that equals the total after discounts.
        $this->amount = $this->sale->amount + ($over > 0 && $over === $this->sale->discount() ? $over + 1 : $over);
        $sold = Sale::sold($order);
        $lines = array_map(static fn (array $item): array => array_diff_key($item, ['product' => 0, 'metadata' => 0]), $sold->items);
        $this->basket = [
            'digest' => Wire::digest([$sold->lineIds, $lines, $sold->amount, $this->amount - $this->sale->amount]),
            'lineIds' => $this->sale->lineIds,
            'places' => count($this->sale->items),
            'returned' => array_filter(array_column(array_map(static fn (array $line): array => $line + ['returned' => 0], $order['lines']), 'returned', 'id')),
            'restReturned' => $order['restReturned'] ?? false,
            'hasReturns' => false,
        ];
        $this->given = $note->placed && $sold->given !== [] ? Wire::digest($sold->given) : '';
    }

    public function refunds(): iterable
    {
        foreach (Note::live($this->note->cards) as $card) {
            $left = Wire::withCode($this->cards, $card['code'])['amount'] ?? 0;
            if ($left === 0) {
                yield from $this->steps->rollBacks([$card]);
            } elseif ($left < $card['amount']) {
                $request = $this->steps->keyed("/v1/redemptions/{$card['redemption']}/rollback", ['amount' => $card['amount'] - $left, 'reason' => 'Refunded in the shop']);
                yield ['request' => $request, 'effect' => ['kind' => 'refund', 'code' => $card['code'], 'left' => $left]];
            }
        }
    }

    public function sales(): iterable
    {
        $codes = $this->note->placed ? $this->sale->given : [];
        $taken = fn (array $card): ?array => Wire::withCode($this->note->cards, $card['code']);
        $more = array_filter($this->cards, static fn (array $card): bool => $card['amount'] > ($taken($card)['said'] ?? 0));
        $topUp = current(array_filter($more, static fn (array $card): bool => isset($taken($card)['redemption']))) ?: null;
        $codesDiffer = $this->note->codes !== [] && $this->given !== $this->note->given;
        $amountsDiffer = in_array(true, [$topUp !== null, $codesDiffer, $this->hasStaleExcess(), $this->goodwill->isLowered()], true);
        if ($this->note->needsReports() && ($this->needsChange($this->cards !== []) || $amountsDiffer)) {
            yield $this->change($codes, $topUp);
            return;
        }
        // Cards first: their reservations could expire while a code is locked by other sessions.
        $reports = array_map(fn (array $card): array => $this->report('redeem', [], [$card], $card['session']), $more);
        // An over-limit code remains so for this order, even if the lines change.
        $fresh = array_values(array_filter($codes, fn (array $given): bool => !Wire::withCode($this->note->codes, $given['code'])));
        if ($fresh !== []) {
            $reports[] = $this->report('redeem', $fresh, [], $this->order['cartId'] ?? null);
        }

        // Only the last redemption can pay the order, and an overstated total must be corrected first.
        $canPay = count($reports) === 1 && $this->amount === $this->sale->amount;

        yield from array_map(static fn (array $step): array => $step + ['canPay' => $canPay], $reports);
    }

    public function returns(): iterable
    {
        $code = Note::live($this->note->codes)[0] ?? null;
        if ($code === null || $this->needsChange([...$this->cards, ...Note::live($this->note->cards)] !== [])) {
            return;
        }
        $known = $this->note->basket;
        $quantities = array_map($this->newlyReturned(...), $known['lineIds']);
        $rest = $this->basket['restReturned'] && !$known['restReturned'];
        $quantities = array_filter($rest ? array_pad($quantities, $known['places'], 1) : $quantities);
        if ($quantities !== [] || $rest) {
            $items = array_map(static fn (int $line, int|float $quantity): array => ['line' => $line, 'quantity' => $quantity], array_keys($quantities), $quantities);
            $request = $this->steps->keyed("/v1/redemptions/{$code['redemption']}/returns", ['items' => $items, 'rest' => $rest, 'policy' => 'KEEP']);
            $effect = ['kind' => 'return', 'returned' => $this->basket['returned'], 'restReturned' => $this->basket['restReturned']];
            yield ['request' => $request, 'effect' => $effect, 'refunds' => $this->averageRefunds()];
        }
    }

    /** Removed codes are rolled back. If a change removed one, redeeming it again would replay the first response. */
    public function leaving(): array
    {
        return Note::live(array_filter($this->note->codes, fn (array $taken): bool => !Wire::withCode($this->sale->given, $taken['code'])));
    }

    public function overstatesTotal(): bool
    {
        return $this->note->hasRedemptions() && $this->amount > $this->sale->amount;
    }

    public function orderBody(): array
    {
        return Wire::omitNulls([
            'source_id' => $this->note->orderId,
            'currency' => strtoupper($this->order['currency']),
            'amount' => $this->sale->amount,
            'items' => $this->sale->items,
            'metadata' => Wire::metadata($this->order),
        ]);
    }

    /** An order without redeemed codes gets new ones afterwards, with their reservation. */
    private function change(array $codes, ?array $topUp): array
    {
        $known = array_values(array_filter($codes, fn (array $given): bool => Wire::withCode($this->note->codes, $given['code']) !== null));
        // Returns would remain on an order whose last code is rolled back. Clear them first, with a change in which that code
        // discounts nothing.
        $nothing = ['amount' => 0, 'items' => array_fill(0, count($this->sale->items), 0)];
        $idle = array_map(static fn (array $taken): array => Wire::identity($taken) + $nothing, $this->leaving());
        return $this->report('change', Note::live($this->note->codes) === [] ? $known : [...$codes, ...$idle], $this->payments($topUp), $topUp['session'] ?? null);
    }

    /** A change replaces every amount, so it also lists what cards paid beyond their balance. It can raise only one redemption. */
    private function payments(?array $topUp): array
    {
        $payments = [];
        foreach ($this->note->cards as $card) {
            $due = Wire::withCode($this->cards, $card['code'])['amount'] ?? 0;
            $amount = isset($card['redemption']) ? max(min($due, $card['said']), $card['amount']) : $due;

            if ($topUp && Wire::sameCode($topUp['code'], $card['code'])) {
                $payments[] = $topUp;
            } elseif ($amount > 0) {
                $payments[] = ['code' => $card['code'], 'amount' => $amount];
            }
        }

        return $payments;
    }

    /** An over-limit amount has no redemption to roll back, so only a change corrects it. */
    private function hasStaleExcess(): bool
    {
        $isLost = fn (array $taken): bool => !isset($taken['redemption']) && !Wire::withCode($this->sale->given, $taken['code']);
        $cardsDiffer = array_column($this->payments(null), 'amount') !== array_column($this->note->cards, 'said');

        return array_filter($this->note->codes, $isLost) !== [] || $cardsDiffer || $this->note->excessRefunded;
    }

    private function report(string $kind, array $discounts, array $payments, ?string $session): array
    {
        $payment = static fn (array $card): array => Wire::voucher($card['code'], ['gift' => ['credits' => $card['amount']]]);
        $body = [
            'sold' => true,
            'redeemables' => [...array_map(Wire::given(...), $discounts), ...array_map($payment, $payments)],
            'session' => Wire::session($session),
            'order' => ['amount' => $this->amount] + $this->orderBody(),
        ];
        $customer = $kind === 'redeem' ? Wire::customer($this->order) : null;
        $goodwill = $kind === 'change' ? $this->goodwill->kept() : null;
        $request = $kind === 'redeem'
            ? Wire::post('/v1/redemptions', $body + ['customer' => $customer, 'created_at' => $this->order['placedAt'] ?? null])
            : $this->steps->keyed('/v1/orders/' . rawurlencode($this->note->orderId) . '/changes', $body + ['goodwill_reduction' => $this->goodwill->reduction()]);
        $reportsCodes = $discounts !== [] || ($kind === 'change' && $this->note->codes !== []);
        $effect = ['kind' => $kind, 'basket' => $this->basket, 'given' => $reportsCodes ? $this->given : null, 'named' => $customer !== null];
        return ['request' => $request, 'effect' => $effect + ['codes' => $discounts, 'cards' => $payments, 'session' => $session, 'goodwill' => $goodwill]];
    }

    /**
     * A return uses Scrip's proration and rounding instead of the shop's. Use an order change if a gift card paid, after
     * goodwill, or if rounding matters.
     */
    private function needsChange(bool $withCards): bool
    {
        $known = $this->note->basket;
        if ($known['digest'] !== $this->basket['digest'] || ($withCards && $known['hasReturns'])) {
            return true;
        }
        if (array_filter($this->order['lines'], fn (array $line): bool => $this->newlyReturned($line['id']) > 0 && Sale::needsRounding($this->order, $line))) {
            return true;
        }
        $grown = array_map($this->newlyReturned(...), array_keys($this->basket['returned'] + $known['returned']));
        $grown[] = (int) $this->basket['restReturned'] - (int) $known['restReturned'];
        $allowsReturns = !$withCards && !$this->note->usesChanges;
        return min($grown) < 0 || (!$allowsReturns && max($grown) > 0);
    }

    /** @return array<int, int> the shop's refunds for discounted lines that are only partly returned, by item index */
    private function averageRefunds(): array
    {
        $lines = array_column($this->order['lines'], null, 'id');
        $discounts = Kept::totals($this->order['discounts'])['lines'];
        $refunds = [];

        foreach ($this->note->basket['lineIds'] as $at => $id) {
            [$line, $units, $discount] = [$lines[$id], $this->newlyReturned($id), $discounts[$id] ?? 0];

            if ($units > 0 && $discount > 0 && $line['returned'] < $line['quantity']) {
                $refunds[$at] = Money::portion($line['amount'] + ($line['tax'] ?? 0) - $discount, $units, $line['quantity']);
            }
        }

        return $refunds;
    }

    private function newlyReturned(int|string $lineId): int|float
    {
        return Money::quantity(($this->basket['returned'][$lineId] ?? 0) - ($this->note->basket['returned'][$lineId] ?? 0));
    }

    /** Payments by one card are summed, since Scrip would treat them as duplicates. */
    private static function cardsOf(array $order): array
    {
        $cards = [];
        foreach ($order['cards'] ?? [] as $payment) {
            $amount = $payment['amount'] - ($payment['refunded'] ?? 0);
            $name = Wire::folded($payment['code']);
            if ($amount > 0) {
                $before = $cards[$name] ?? ['code' => $payment['code'], 'amount' => 0];
                $cards[$name] = ['amount' => $before['amount'] + $amount, 'session' => $payment['session'] ?? null] + $before;
            }
        }
        return array_values($cards);
    }
}
