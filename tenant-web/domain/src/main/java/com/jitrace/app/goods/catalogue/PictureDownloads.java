package com.jitrace.app.goods.catalogue;

import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
import com.jitrace.app.outbound.OutboundResponse;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Fetches and stores the pictures of one job, each address once. */
final class PictureDownloads {
    /** A server that has not answered so often is not asked again. */
    private static final int SILENCES_MAX = 3;

    private final OutboundGuard guard;
    private final PictureService pictureService;
    private final Map<String, PictureService.Taking> byAddress = new HashMap<>();
    private final Map<String, Integer> silences = new HashMap<>();

    PictureDownloads(OutboundGuard guard, PictureService pictureService) {
        this.guard = guard;
        this.pictureService = pictureService;
    }

    PictureService.Taking take(String address) {
        return byAddress.computeIfAbsent(
                address,
                first -> read(address)
                        .flatMap(this::fetch)
                        .map(pictureService::take)
                        .orElseGet(PictureService.NotTaken::new));
    }

    /** Exports do not escape the names of files. */
    private static Optional<URI> read(String address) {
        try {
            return Optional.of(new URI(new URI(address.replace(" ", "%20")).toASCIIString()));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private Optional<byte[]> fetch(URI address) {
        String server = String.valueOf(address.getRawAuthority());
        if (silences.getOrDefault(server, 0) >= SILENCES_MAX) {
            return Optional.empty();
        }
        try {
            return Optional.of(guard.send(OutboundRequest.get(address)
                            .limited(OutboundRequest.USUAL_TIMEOUT, PictureService.UPLOAD_BYTES_MAX)))
                    .filter(OutboundResponse::isSuccess)
                    .map(OutboundResponse::body);
        } catch (OutboundException e) {
            silences.merge(server, e.reason() == OutboundException.Reason.TOO_LARGE ? 0 : 1, Integer::sum);
            return Optional.empty();
        }
    }
}
