<?php

declare(strict_types=1);

namespace Scrip\Connector;

use UnexpectedValueException;

/**
 * The order state that Scrip has acknowledged. connectors/node/src/note.ts documents the fields.
 *
 * @internal
 */
final class Note
{
    public string $orderId = '';
    public int $steps = 0;
    public bool $placed = false;
    public bool $named = false;
    public bool $cancelled = false;
    public ?string $written = null;
    /** @var ?array{digest: string, lineIds: list<string>, places: int, returned: array<string, int|float>, restReturned: bool} */
    public ?array $basket = null;
    public string $given = '';
    /** @var list<array{code: string, said: int, amount: int, redemption: ?string}> */
    public array $codes = [];
    /** @var list<array{code: string, said: int, amount: int, redemption: ?string}> */
    public array $cards = [];
    public bool $excessRefunded = false;
    public int $goodwill = 0;
    public bool $usesChanges = false;
    /** @var list<string> */
    public array $sessions = [];
    /** @var list<string> */
    public array $beyond = [];
    /** @var array<string, string> */
    public array $refusals = [];
    /** @var ?array{request: array<string, mixed>, effect: array<string, mixed>, since: int, before: ?string} */
    public ?array $pending = null;

    public static function read(?string $text): self
    {
        $note = new self();
        foreach (json_decode($text ?? '{}', true, flags: JSON_THROW_ON_ERROR) as $field => $value) {
            $note->$field = $value;
        }
        return $note;
    }

    public function text(): string
    {
        return Wire::json(get_object_vars($this));
    }

    /** Returns the codes or cards that have a redemption. */
    public static function live(array $list): array
    {
        return array_values(array_filter($list, static fn (array $taken): bool => isset($taken['redemption'])));
    }

    public function hasRedemptions(): bool
    {
        return self::live([...$this->codes, ...$this->cards]) !== [];
    }

    /** Whether edits are reported as order changes. Otherwise the whole order is written. */
    public function needsReports(): bool
    {
        return $this->hasRedemptions() || $this->usesChanges;
    }

    /** Records a completed step. Throws if the response does not match it. */
    public function done(array $effect, array $body): void
    {
        match ($effect['kind']) {
            'redeem', 'change' => $this->redeemed($effect, $body),
            'refund' => $this->refunded($effect['code'], $effect['left']),
            'roll back' => $this->rolledBack($effect['redemption']),
            'return' => $this->basket = ['returned' => $effect['returned'], 'restReturned' => $effect['restReturned'], 'hasReturns' => true] + $this->basket,
            'goodwill' => [$this->goodwill, $this->basket, $this->usesChanges] = [$effect['total'], $effect['basket'], true],
            'write' => $this->wrote($effect, $body),
            'cancel' => $this->cancelled = true,
            'release' => $this->sessions[] = $effect['session'],
        };
        $this->named = $this->named || ($effect['kind'] === 'write' && $effect['named']);
        $this->steps++;
        $this->pending = null;
    }

    private function wrote(array $effect, array $body): void
    {
        $this->written = $effect['digest'];

        // Scrip takes a write that restores removed goods for a duplicate. Order changes then report this edit and all later ones.
        if (isset($effect['paid'], $body['amount']) && $body['amount'] < $effect['paid']['amount']) {
            $this->usesChanges = true;
            $this->basket = ['digest' => ''] + $effect['paid']['basket'];
        }
    }

    private function refunded(string $code, int $left): void
    {
        $lowered = static fn (array $card): array => $card['code'] === $code ? ['said' => $left, 'amount' => $left] + $card : $card;
        $this->lowerCards(array_map($lowered, $this->cards));
    }

    private function rolledBack(string $redemption): void
    {
        $stays = static fn (array $taken): bool => $taken['redemption'] !== $redemption;
        $codes = array_values(array_filter($this->codes, $stays));
        $this->given = $codes === $this->codes ? $this->given : '';
        $this->codes = $codes;
        $this->lowerCards(array_values(array_filter($this->cards, $stays)));

        // An order that loses its last redemption shows its goodwill again after a change. No order has this digest.
        if ($this->goodwill > 0) {
            $this->basket['digest'] = '';
        }
    }

    private function lowerCards(array $cards): void
    {
        $excess = static fn (array $list): int => array_sum(array_column($list, 'said')) - array_sum(array_column($list, 'amount'));
        $this->excessRefunded = $this->excessRefunded || $excess($cards) < $excess($this->cards);
        $this->cards = $cards;
    }

    private function redeemed(array $effect, array $body): void
    {
        $redemptions = $body['redemptions'] ?? throw new UnexpectedValueException('the response has no redemptions field');
        $beyond = $body['beyond_limit'] ?? [];
        $taken = self::taken([...$effect['codes'], ...$effect['cards']], $redemptions, $beyond);
        $stays = static fn (array $old): bool => $effect['kind'] !== 'change' && !Wire::withCode($taken, $old['code']);
        $this->codes = [...array_filter($this->codes, $stays), ...array_slice($taken, 0, count($effect['codes']))];
        $this->cards = [...array_filter($this->cards, $stays), ...array_slice($taken, count($effect['codes']))];
        $this->given = $effect['given'] ?? $this->given;
        $this->excessRefunded = $this->excessRefunded && $effect['kind'] !== 'change';
        foreach ($beyond as $entry) {
            $promotion = Wire::withCode($effect['codes'], $entry['code'])['promotion'] ?? null;
            $offer = $promotion ? "The promotion {$promotion['name']}" : "The code {$entry['code']}";
            $what = Wire::withCode($effect['cards'], $entry['code']) ? 'The gift card …' . mb_substr($entry['code'], -4) : $offer;
            $this->beyond = array_values(array_unique([...$this->beyond, "$what was sold beyond its limit: {$entry['message']}"]));
        }
        // If everything was over the limit, Scrip has no sale to change and has not used the reservation.
        if ($redemptions !== [] || ($effect['kind'] === 'change' && $this->usesChanges)) {
            $this->goodwill = $effect['goodwill'] ?? $this->goodwill;
            $this->basket = $effect['basket'];
            $this->named = $this->named || $effect['named'];
            $this->sessions = array_values(array_unique(array_filter([...$this->sessions, $effect['session']])));

            if (($body['paid'] ?? false) === true) {
                $this->written = $effect['writtenIfPaid'] ?? $this->written;
            }
        }
    }

    private static function taken(array $said, array $redemptions, array $beyond): array
    {
        $redemptions = array_map(static fn (array $redemption): array => ['code' => Wire::codeOf($redemption)] + $redemption, $redemptions);
        // A voucher requested by ID is returned with its code. Results are in request order.
        $unnamed = array_filter($redemptions, static fn (array $redemption): bool => !Wire::withCode($said, $redemption['code']));
        $taken = [];
        foreach ($said as $reported) {
            ['code' => $code, 'amount' => $amount] = $reported;
            $redemption = Wire::withCode($redemptions, $code) ?? (Wire::withCode($beyond, $code) ? null : array_shift($unnamed));
            $charged = $redemption ? $redemption['gift']['amount'] ?? $amount : 0;
            $taken[] = Wire::identity($reported) + ['said' => $amount, 'amount' => $charged, 'redemption' => $redemption['id'] ?? null];
        }
        return $taken;
    }
}
