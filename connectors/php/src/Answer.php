<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** What Scrip said. Status 0: nothing, and "message" of the body says why. */
final class Answer
{
    /** @param array<string, mixed> $body */
    public function __construct(public readonly int $status, public readonly array $body)
    {
    }

    /** @param 'unknown'|'not_done' $outcome */
    public static function silence(string $message, string $outcome = 'unknown'): self
    {
        return new self(0, ['message' => $message, 'outcome' => $outcome]);
    }

    public function succeeded(): bool
    {
        return $this->status >= 200 && $this->status < 300;
    }

    /** Scrip has understood the request and decided against it. A wrong key, or the page of a proxy, is no decision. */
    public function refused(): bool
    {
        return in_array($this->status, [400, 404, 409, 413], true) && is_string($this->body['key'] ?? null);
    }

    /** For staff and logs. */
    public function explain(): string
    {
        $text = implode(' ', array_filter([$this->body['message'] ?? null, $this->body['details'] ?? null], 'is_string'));
        $key = is_string($this->body['key'] ?? null) ? $this->body['key'] : "HTTP $this->status";
        return $this->status === 0 ? $text : ($text ?: 'The response did not come from Scrip.') . " ($key)";
    }
}
