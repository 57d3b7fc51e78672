<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** An order's outbox row. All fields but "ref" and "marks" start at 0 or null. */
final class Row
{
    /**
     * @param string $ref the primary key, passed to Shop::readOrder
     * @param int $marks only Store::mark writes it, so that a mark during delivery is not lost
     * @param int $done the number of processed marks
     * @param int $notBefore the lease expiry or next retry time, in Unix milliseconds
     * @param ?string $problem for staff: a rejection, an over-limit sale or the reason for a delay
     * @param ?string $note the acknowledged state and pending request. It contains gift card codes, so never display it
     */
    public function __construct(
        public readonly string $ref,
        public readonly int $marks = 0,
        public readonly int $done = 0,
        public readonly int $version = 0,
        public readonly int $notBefore = 0,
        public readonly int $attempts = 0,
        public readonly ?string $problem = null,
        public readonly ?string $note = null,
    ) {
    }

    public function with(array $fields): self
    {
        return new self(...$fields + get_object_vars($this));
    }

    /** Describes the row for an admin page, omitting rolled-back codes and cards. */
    public function describe(): array
    {
        $note = Note::read($this->note);
        $code = static fn (array $taken): array => Wire::identity($taken) + ['amount' => $taken['said'], 'redeemed' => isset($taken['redemption'])];
        $card = static fn (array $taken): array => ['last4' => mb_substr($taken['code'], -4), 'charged' => $taken['amount']];
        return [
            'state' => $this->marks > $this->done ? 'waiting' : ($this->problem === null ? 'settled' : 'attention'),
            'problem' => $this->problem,
            'codes' => array_map($code, $note->codes),
            'cards' => array_map($card, $note->cards),
        ];
    }
}
