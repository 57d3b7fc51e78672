<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** A response. Status 0 means no response, with the cause in the body's "message". */
final class Answer
{
    /**
     * @param array<string, mixed> $body
     * @param ?int $dataAgeMs the X-Data-Age header, or 0 if there is none; with null, stale validations are not accepted
     */
    public function __construct(public readonly int $status, public readonly array $body, public readonly ?int $dataAgeMs = null)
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

    /** Whether Scrip definitively rejected the request. Authentication and proxy errors do not count. */
    public function refused(): bool
    {
        return in_array($this->status, [400, 404, 409, 413], true) && is_string($this->body['key'] ?? null);
    }

    /** Describes a response for staff and logs. */
    public function explain(): string
    {
        $text = implode(' ', array_filter([$this->body['message'] ?? null, $this->body['details'] ?? null], 'is_string'));
        $key = is_string($this->body['key'] ?? null) ? $this->body['key'] : "HTTP $this->status";
        return $this->status === 0 ? $text : ($text ?: 'The response did not come from Scrip.') . " ($key)";
    }
}
