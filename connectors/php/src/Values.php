<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** A few named texts that all processes of the shop share, such as the options of WordPress. Each method may throw. */
interface Values
{
    public function readValue(string $name): ?string;

    public function writeValue(string $name, string $value): void;
}
