<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** What the shop stores for each order. A new row has 0 and null in all but "ref" and "marks". */
final class Row
{
    /**
     * @param string $ref the primary key: whatever Shop::readOrder finds the order by
     * @param int $marks only Store::mark writes it, so that a mark which comes while the order is being sent is not lost
     * @param int $done the marks that are dealt with
     * @param int $notBefore milliseconds since 1970: until then another process has the row, or it waits for its next attempt
     * @param ?string $problem for staff: what Scrip refused, what was sold beyond a limit, or why the order still waits
     * @param ?string $note what Scrip knows, and the request that is under way. It has the codes of gift cards: show it to nobody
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

    /** For a page of the staff. Codes and cards that were given back are not in it. */
    public function describe(): array
    {
        $note = Note::read($this->note);
        $code = static fn (array $taken): array => ['code' => $taken['code'], 'amount' => $taken['said'], 'redeemed' => isset($taken['redemption'])];
        $card = static fn (array $taken): array => ['last4' => mb_substr($taken['code'], -4), 'charged' => $taken['amount']];
        return [
            'state' => $this->marks > $this->done ? 'waiting' : ($this->problem === null ? 'settled' : 'attention'),
            'problem' => $this->problem,
            'codes' => array_map($code, $note->codes),
            'cards' => array_map($card, $note->cards),
        ];
    }
}
