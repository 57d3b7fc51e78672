<?php

// Runs the README of each released library, taken from the Git history, against bin/scrip.

declare(strict_types=1);

namespace Scrip\Connector\Test;

$root = __DIR__ . '/../../..';

$sellAndCancel = static function (Server $server, string $commit, string $defaults) use ($root): void {
    $server->api('/v1/project', ['defaults' => $defaults], 'PUT');

    $folder = sys_get_temp_dir() . '/scrip-released-' . bin2hex(random_bytes(6));
    mkdir($folder);

    try {
        system('git -C ' . escapeshellarg($root) . " archive $commit:connectors/php | tar -xC " . escapeshellarg($folder), $status);
        Check::same($status, 0, "the Git history must contain $commit");

        Readme::run($server, $folder);
    } finally {
        exec('rm -r ' . escapeshellarg($folder));
    }
};

preg_match_all('/^## v(\S+) .*\n\nCommit `(\w+)`/m', file_get_contents("$root/CHANGELOG.md"), $releases, PREG_SET_ORDER);
$withLibrary = array_filter($releases, static fn (array $release): bool => version_compare($release[1], '1.2.0', '>='));
Check::same($withLibrary === [], false, 'CHANGELOG.md names no release with the library');

$releaseTests = [];
foreach ($withLibrary as [, $version, $commit]) {
    foreach (['scrip', Server::DATED_DEFAULTS] as $defaults) {
        $releaseTests["the library of v$version sells, refunds and cancels: $defaults"] = Server::around($sellAndCancel, $commit, $defaults);
    }
}

return $releaseTests;
