<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Closure;
use Throwable;
use UnexpectedValueException;

/**
 * What a checkout asks. Make one for each request of the shop: it asks the same question once, and all its questions share
 * one timeout. No method throws: whatever goes wrong, the sale goes on.
 *
 * README.md has the fields of carts, quotes and orders.
 */
final class Scrip
{
    /** Bounds a stored quote while a customer tries one code after another during an outage. */
    private const RESERVED_MAX = 60;

    /** @var Closure(string, string): void gets a level of PSR-3 and a text */
    public readonly Closure $log;
    /** @var Closure(): int milliseconds since 1970 */
    public readonly Closure $now;
    private readonly Patience $patience;

    /**
     * @param Values $values shares the circuit breaker between requests
     * @param int $pauseMs its longest pause, which starts at one second after three consecutive failures and doubles
     * @param bool|Closure(string): bool $requireReservation during an outage, these codes apply only while they are reserved
     */
    public function __construct(
        public readonly Transport $transport,
        Values $values,
        int $timeoutMs = 300,
        int $pauseMs = 30_000,
        ?Closure $log = null,
        ?Closure $now = null,
        private readonly bool|Closure $requireReservation = false,
    ) {
        $this->log = $log ?? static fn (string $level, string $text): bool => error_log("$level: $text");
        $this->now = $now ?? static fn (): int => (int) (microtime(true) * 1000);
        $this->patience = new Patience($transport, $values, $timeoutMs, $pauseMs, $this->log, $this->now);
    }

    /** Says what the codes take off, and reserves them. Store the quote, and hand it back as $last. */
    public function quote(array $cart, ?array $last = null, string $language = 'en'): array
    {
        $question = new Question($cart, $language);
        if ($this->wrong($question)) {
            $none = ['refused' => $question->unasked] + $this->kept($question, null);
            return ['basis' => $last['basis'] ?? $none['basis']] + $none;
        }
        $quote = $this->guarded('a cart', fn (): ?array => $this->answered($question, $last)) ?? $this->kept($question, $last);
        array_push($quote['refused'], ...$question->unasked);
        return $quote;
    }

    /** Ends the reservations of a cart that was merged, deleted or given up, or the "session" of a card's payment. */
    public function release(string $id): void
    {
        $this->guarded('a cart', fn (): array => $this->patience->ask(Wire::endSession($id), $id)->body);
    }

    /**
     * Reserves what the card can pay of what is due. The outbox charges it once an order has the payment, so that a shop
     * which stops in between has taken nothing. Again with the same id it replaces the hold.
     *
     * @param array{code: string, due: int, pin?: string, id?: string} $card
     * @return array{ok: true, payment: array<string, mixed>, balance: int}|array{ok: false, refusal: array<string, mixed>}
     */
    public function holdCard(array $cart, array $card, string $language = 'en'): array
    {
        $question = new Question($cart, $language, $card);
        if ($this->wrong($question)) {
            return ['ok' => false, 'refusal' => $question->unasked[0]];
        }
        $hold = $this->guarded('a gift card', fn (): array|string => $this->held($question, $question->card)) ?? 'unchecked';
        return is_array($hold) ? $hold : ['ok' => false, 'refusal' => Reasons::refusal($question->card['code'], ['key' => $hold], $language)];
    }

    private function wrong(Question $question): bool
    {
        if ($question->mistake !== null) {
            ($this->log)('error', "Scrip: invalid input: $question->mistake.");
        }
        return $question->mistake !== null;
    }

    private function answered(Question $question, ?array $last): ?array
    {
        $sentAt = ($this->now)();
        $body = $question->codes === [] ? [] : $this->usable($this->answerTo($question));
        if ($body === null) {
            return null;
        }
        $quote = $question->read($body, ($this->now)());
        $quote['basis']['reservedUntil'] = Wire::reservationEnd($body, $sentAt);
        return $question->placed() ? $this->asSold($question, $quote, $last) : $this->released($question, $quote, $last['basis']['reserved'] ?? []);
    }

    private function answerTo(Question $question): Answer
    {
        $id = $question->cart['id'];
        $answer = $question->placed() && isset($question->cart['orderId']) ? $this->patience->ask($question->dryChange(), "$id:change") : null;
        // An order without redemptions cannot be changed, and a change names one refused code only.
        return $answer === null || $answer->refused() || $answer->status === 423 ? $this->patience->ask($question->validation(), $id) : $answer;
    }

    /** A validation that passes replaces the reservation. Otherwise the old one would stay. */
    private function released(Question $question, array $quote, array $before): array
    {
        $id = $question->cart['id'];
        $reserved = array_values(array_unique([...$before, ...$quote['basis']['reserved']]));
        if ($quote['discounts'] === [] && $reserved !== []) {
            $ended = $this->patience->ask(Wire::endSession($id), $question->codes === [] ? $id : "$id:end")->succeeded();
            $quote['basis']['reserved'] = $ended ? [] : $reserved;
            return $quote;
        }
        foreach (array_intersect($quote['basis']['reserved'], array_column($quote['refused'], 'code')) as $code) {
            $path = '/v1/vouchers/' . rawurlencode($code) . '/sessions/' . rawurlencode($id);
            $this->patience->ask(['method' => 'DELETE', 'path' => $path], "$id:end:$code");
        }
        return $quote;
    }

    /** A placed order never loses a code that it was sold with, such as one that went beyond its limit. */
    private function asSold(Question $question, array $quote, ?array $last): array
    {
        if (!array_filter($quote['refused'], static fn (array $refusal): bool => Wire::withCode($last['discounts'] ?? [], $refusal['code']) !== null)) {
            return $quote;
        }
        $kept = $this->kept($question, $last);
        $said = static fn (array $refusal): array => Wire::withCode($quote['refused'], $refusal['code']) ?? $refusal;
        return ['refused' => array_map($said, $kept['refused'])] + $kept;
    }

    private function kept(Question $question, ?array $last): array
    {
        return $this->guarded('the last quote', fn (): array => $this->fromLastQuote($question, $last))
            ?? Kept::quote(['codes' => $question->codes, 'lines' => [], 'currency' => ''], null, $question->language);
    }

    private function fromLastQuote(Question $question, ?array $last): array
    {
        $now = ($this->now)();
        if ($last !== null && !$question->placed() && $now >= ($last['basis']['reservedUntil'] ?? 0)) {
            $required = $this->requireReservation;
            $survives = static fn (array $discount): bool => !(is_bool($required) ? $required : $required($discount['code']));
            $last['discounts'] = array_values(array_filter($last['discounts'], $survives));
        }
        $quote = Kept::quote(['codes' => $question->codes] + $question->cart, $last, $question->language, $now);
        if (!$question->placed()) {
            // The request may have arrived. The next quote releases what the cart no longer has.
            $quote['basis']['reserved'] = array_slice(array_unique([...$quote['basis']['reserved'], ...$question->codes]), -self::RESERVED_MAX);
        }
        return $quote;
    }

    /** The hold, or the key of a refusal of the library's own. */
    private function held(Question $question, array $card): array|string
    {
        if (!Question::mayBeCode($card['code']) || $card['due'] <= 0) {
            return Question::mayBeCode($card['code']) ? 'no_effect' : 'not_found';
        }
        $id = $card['id'] ?? Wire::digest($question->cart['id'] . ':' . Wire::folded($card['code']));
        $session = "{$question->cart['id']}:card:$id";
        $sentAt = ($this->now)();
        $answer = $this->patience->ask($question->hold($card, $session), $session);
        if ($answer->refused() && str_ends_with($answer->body['field'] ?? '', 'pin')) {
            return 'wrong_pin';
        }
        $body = $this->usable($answer);
        $payment = ['id' => $id, 'code' => $card['code'], 'amount' => $card['due'], 'session' => $session];
        return $body === null ? 'unchecked' : $this->holdOf($question, $body, $payment + ['reservedUntil' => Wire::reservationEnd($body, $sentAt)]);
    }

    private function holdOf(Question $question, array $body, array $payment): array|string
    {
        $verdict = Question::verdicts($body)[0] ?? throw new UnexpectedValueException('the response has no result for the gift card');
        if ($verdict['status'] !== 'APPLICABLE') {
            return ['ok' => false, 'refusal' => $question->refusal($payment['code'], $verdict)];
        }
        $gift = $verdict['result']['gift'] ?? null;
        if ($gift !== null && Money::whole($gift['credits'], 'gift.credits') > 0) {
            return ['ok' => true, 'payment' => ['amount' => min($gift['credits'], $payment['amount'])] + $payment, 'balance' => $gift['balance']];
        }
        $this->release($payment['session']);
        return $gift === null ? 'no_gift_card' : 'gift_amount_exceeded';
    }

    private function usable(Answer $answer): ?array
    {
        if ($answer->refused()) {
            ($this->log)('error', "Scrip rejected a request: {$answer->explain()}");
        }
        return $answer->succeeded() ? $answer->body : null;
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
