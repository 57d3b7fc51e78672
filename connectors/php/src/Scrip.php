<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Closure;
use Throwable;

/**
 * The checkout API. Create one per shop request: its calls are deduplicated and share one timeout. No method throws, so a failure
 * never blocks a sale. README.md documents carts, quotes and orders.
 */
final class Scrip
{
    /** Bounds a stored quote while a customer tries one code after another during an outage. */
    private const RESERVED_MAX = 60;

    /** @var Closure(string, string): void receives a PSR-3 level and a message */
    public readonly Closure $log;
    /** @var Closure(): int Unix milliseconds */
    public readonly Closure $now;
    private readonly CircuitBreaker $breaker;
    /** For prices and validations without a session. Scrip delays them under load, which must not pause checkouts. */
    private readonly CircuitBreaker $browsing;

    /**
     * @param Values $values shares the circuit breaker between requests
     * @param int $pauseMs its longest pause, which starts at one second after three consecutive failures and doubles
     * @param bool|Closure(string): bool $requireReservation during an outage, these codes apply only while they are reserved
     * @param ?int $staleMaxAgeMs lets a node price carts that reserve nothing from local data up to this old, even without a quorum
     */
    public function __construct(
        public readonly Transport $transport,
        Values $values,
        int $timeoutMs = 300,
        int $pauseMs = 30_000,
        ?Closure $log = null,
        ?Closure $now = null,
        private readonly bool|Closure $requireReservation = true,
        private readonly ?int $staleMaxAgeMs = null,
    ) {
        $this->log = $log ?? static fn (string $level, string $text): bool => error_log("$level: $text");
        $this->now = $now ?? static fn (): int => (int) (microtime(true) * 1000);
        $this->breaker = new CircuitBreaker($transport, $values, 'failures', $timeoutMs, $pauseMs, $this->log, $this->now);
        $this->browsing = new CircuitBreaker($transport, $values, 'browsing_failures', $timeoutMs, $pauseMs, $this->log, $this->now, $staleMaxAgeMs);
    }

    /** Calculates the discounts and reserves the codes. Store the quote and pass it back as $last. */
    public function quote(array $cart, ?array $last = null, string $language = 'en'): array
    {
        // A placed order gets no promotions unless it was sold with one.
        $cart['automaticPromotions'] ??= empty($cart['placed']) || array_column((array) ($last['discounts'] ?? []), 'promotion') !== [];

        $query = new QuoteRequest($cart, $language);
        if ($this->wrong($query)) {
            $none = ['refused' => $query->declinedLocally] + $this->fallback($query, null);
            return ['basis' => $last['basis'] ?? $none['basis']] + $none;
        }
        $quote = $this->guarded('a cart', fn (): ?array => $this->freshQuote($query, $last)) ?? $this->fallback($query, $last);
        array_push($quote['refused'], ...$query->declinedLocally);

        // A paying validation may have reserved promotions, even some that the shop never received.
        $awaitsRelease = $quote['source'] === 'last' && isset($last['basis']['paymentStarted']);
        if ($query->reservesPromotions() || $awaitsRelease) {
            $quote['basis']['paymentStarted'] = true;
        }

        return $quote;
    }

    /**
     * Returns the sale price of each item, or list prices during an outage. It reserves nothing.
     *
     * @return array{source: 'scrip'|'list', items: list<array{price: int, salePrice: int}>}
     */
    public function prices(array $listing): array
    {
        $send = fn (array $request, string $subject): ?array => $this->usable($this->browsing->request($request, $subject));
        $prices = $this->guarded('prices', fn (): ?array => Prices::salePrices($listing, $send, allowStale: $this->staleMaxAgeMs !== null));

        return $prices ?? Prices::listPrices($listing);
    }

    /** Releases the reservations of a merged, deleted or abandoned cart, or a card payment's "session". */
    public function release(string $id): void
    {
        $this->guarded('a cart', fn (): array => $this->breaker->request(Wire::endSession($id), $id)->body);
    }

    /**
     * Reserves up to the balance due on a gift card. The outbox charges it once an order has the payment, so a crash in between
     * charges nothing. Reusing an ID replaces the hold.
     *
     * @param array{code: string, due: int, pin?: string, id?: string} $card
     * @return array{ok: true, payment: array<string, mixed>, balance: int}|array{ok: false, refusal: array<string, mixed>}
     */
    public function holdCard(array $cart, array $card, string $language = 'en'): array
    {
        $query = new QuoteRequest($cart, $language, $card);
        if ($this->wrong($query)) {
            return ['ok' => false, 'refusal' => $query->declinedLocally[0]];
        }
        $hold = $this->guarded('a gift card', fn (): array|string => $this->held($query, $query->card)) ?? 'unchecked';
        return is_array($hold) ? $hold : ['ok' => false, 'refusal' => Reasons::refusal($query->card['code'], ['key' => $hold], $language)];
    }

    private function wrong(QuoteRequest $query): bool
    {
        if ($query->inputError !== null) {
            ($this->log)('error', "Scrip: invalid input: $query->inputError.");
        }
        return $query->inputError !== null;
    }

    private function freshQuote(QuoteRequest $query, ?array $last): ?array
    {
        $sentAt = ($this->now)();
        $response = $query->needsRequest() ? $this->responseTo($query, $last) : new Answer(200, []);
        if ($response === null) {
            return $this->withSoldPromotions($query, $last);
        }

        $body = $this->usable($response);
        if ($body === null) {
            $supported = $query->withoutUnsupported($response->body);

            return $supported === null ? null : $this->freshQuote($supported, $last);
        }

        $quote = $query->read($body, ($this->now)());

        $listed = $query->giftsToList($body, $quote);
        if ($listed !== null) {
            return $listed->keepIn($this->freshQuote($listed->request, $last), $last);
        }

        $quote['basis']['reservedUntil'] = Wire::reservationEnd($body, $sentAt);
        if ($response->dataAgeMs > 0) {
            $quote['dataAgeMs'] = $response->dataAgeMs;
        }

        return $query->placed() ? $this->asSold($query, $quote, $last) : $this->released($query, $quote, $last['basis'] ?? []);
    }

    /** Returns null if a placed order has promotions and cannot be changed. */
    private function responseTo(QuoteRequest $query, ?array $last): ?Answer
    {
        $id = $query->cart['id'];
        $response = $query->placed() && isset($query->cart['orderId']) ? $this->breaker->request($query->dryChange(), "$id:change") : null;
        if ($response !== null && !$response->refused() && $response->status !== 423) {
            return $response;
        }

        $supported = $query->withoutUnsupported($response->body ?? []);
        if ($supported !== null) {
            return $this->responseTo($supported, $last);
        }

        // An order without redemptions cannot be changed, and a change reports only one declined code.
        return $query->placed() && $query->selectsPromotions() ? null : $this->validate($query, $last);
    }

    private function validate(QuoteRequest $query, ?array $last): Answer
    {
        $request = $query->validation($last, allowStale: $this->staleMaxAgeMs !== null);
        $breaker = isset($request['body']['session']) ? $this->breaker : $this->browsing;

        return $breaker->request($request, $query->cart['id']);
    }

    /** Only a successful validation replaces the reservation; otherwise it must be released. */
    private function released(QuoteRequest $query, array $quote, array $lastBasis): array
    {
        $id = $query->cart['id'];
        $reserved = array_values(array_unique([...$lastBasis['reserved'] ?? [], ...$quote['basis']['reserved']]));
        $keepsReservation = array_intersect(array_column($quote['discounts'], 'code'), $quote['basis']['reserved']) !== [];
        $leavesPayment = !$query->needsRequest() && isset($lastBasis['paymentStarted']);
        if ($leavesPayment || (!$keepsReservation && $reserved !== [])) {
            $ended = $this->breaker->request(Wire::endSession($id), $query->needsRequest() ? "$id:end" : $id)->succeeded();
            $quote['basis']['reserved'] = $ended ? [] : $reserved;
            return $quote;
        }
        foreach (array_intersect($quote['basis']['reserved'], array_column($quote['refused'], 'code')) as $code) {
            $path = '/v1/vouchers/' . rawurlencode($code) . '/sessions/' . rawurlencode($id);
            $this->breaker->request(['method' => 'DELETE', 'path' => $path], "$id:end:$code");
        }
        return $quote;
    }

    /** A placed order keeps the codes that it was sold with, even those over their limit. */
    private function asSold(QuoteRequest $query, array $quote, ?array $last): array
    {
        if (!array_filter($quote['refused'], static fn (array $refusal): bool => Wire::withCode($last['discounts'] ?? [], $refusal['code']) !== null)) {
            // Keep the names that the customer saw, since staff may edit an order in another language.
            $sold = array_column($last['discounts'] ?? [], null, 'code');
            $named = static fn (array $discount): array => array_intersect_key($sold[$discount['code']] ?? [], ['promotion' => true]) + $discount;

            return ['discounts' => array_map($named, $quote['discounts'])] + $quote;
        }
        return $this->keptWithReasons($query, $quote['refused'], $last);
    }

    /** A validation would select today's promotions, so it only provides the reasons for declined codes. */
    private function withSoldPromotions(QuoteRequest $query, ?array $last): ?array
    {
        $ofCodes = $this->freshQuote($query->withoutPromotions(), $last);

        return $ofCodes === null ? null : $this->keptWithReasons($query, $ofCodes['refused'], $last);
    }

    private function keptWithReasons(QuoteRequest $query, array $reasons, ?array $last): array
    {
        $kept = $this->fallback($query, $last);
        $said = static fn (array $refusal): array => Wire::withCode($reasons, $refusal['code']) ?? $refusal;
        return ['refused' => array_map($said, $kept['refused'])] + $kept;
    }

    private function fallback(QuoteRequest $query, ?array $last): array
    {
        return $this->guarded('the last quote', fn (): array => $this->fromLastQuote($query, $last))
            ?? Kept::quote(['codes' => $query->codes, 'lines' => [], 'currency' => ''], null, $query->language);
    }

    private function fromLastQuote(QuoteRequest $query, ?array $last): array
    {
        $now = ($this->now)();
        if ($last !== null && !$query->placed() && $now >= ($last['basis']['reservedUntil'] ?? 0)) {
            $required = $this->requireReservation;
            $survives = static fn (array $discount): bool => isset($discount['promotion']) || !(is_bool($required) ? $required : $required($discount['code']));
            $last['discounts'] = array_values(array_filter($last['discounts'], $survives));
        }
        $quote = Kept::quote(['codes' => $query->codes] + $query->cart, $last, $query->language, $now);
        if (!$query->placed()) {
            // The request may have arrived. The next quote releases what the cart no longer has.
            $reserved = [...$quote['basis']['reserved'], ...$query->reservedPromotions($quote['discounts']), ...$query->codes];
            $quote['basis']['reserved'] = array_slice(array_unique($reserved), -self::RESERVED_MAX);
        }
        return $quote;
    }

    /** Returns the hold, or the key of a local decline. */
    private function held(QuoteRequest $query, array $card): array|string
    {
        if (!QuoteRequest::mayBeCode($card['code']) || $card['due'] <= 0) {
            return QuoteRequest::mayBeCode($card['code']) ? 'no_effect' : 'not_found';
        }
        $id = $card['id'] ?? Wire::digest($query->cart['id'] . ':' . Wire::folded($card['code']));
        $session = "{$query->cart['id']}:card:$id";
        $sentAt = ($this->now)();
        $response = $this->breaker->request($query->hold($card, $session), $session);
        if ($response->refused() && str_ends_with($response->body['field'] ?? '', 'pin')) {
            return 'wrong_pin';
        }
        $body = $this->usable($response);
        $payment = ['id' => $id, 'code' => $card['code'], 'amount' => $card['due'], 'session' => $session];
        return $body === null ? 'unchecked' : $this->holdOf($query, $body, $payment + ['reservedUntil' => Wire::reservationEnd($body, $sentAt)]);
    }

    private function holdOf(QuoteRequest $query, array $body, array $payment): array|string
    {
        $verdict = QuoteRequest::cardVerdict($body);
        if ($verdict['status'] !== 'APPLICABLE') {
            return ['ok' => false, 'refusal' => $query->refusal($payment['code'], $verdict)];
        }
        $gift = $verdict['result']['gift'] ?? null;
        if ($gift !== null && Money::whole($gift['credits'], 'gift.credits') > 0) {
            return ['ok' => true, 'payment' => ['amount' => min($gift['credits'], $payment['amount'])] + $payment, 'balance' => $gift['balance']];
        }
        $this->release($payment['session']);
        return $gift === null ? 'no_gift_card' : 'gift_amount_exceeded';
    }

    private function usable(Answer $response): ?array
    {
        if ($response->refused()) {
            ($this->log)('error', "Scrip rejected a request: {$response->explain()}");
        }
        return $response->succeeded() ? $response->body : null;
    }

    private function guarded(string $what, Closure $work): array|string|null
    {
        try {
            return $work();
        } catch (Throwable $error) {
            ($this->log)('error', "Scrip: invalid request or response for $what: {$error->getMessage()}.");
            return null;
        }
    }
}
