package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.pagefact.PublicItemFileService;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves pictures, documents and videos of products: {@code /media/{ref}/{sha256}.jpg} (smaller version: {@code -640.jpg}), {@code .pdf}, {@code
 * .mp4}, {@code .webm}. The batch reference, with which every code begins, identifies the brand. Files are named by their hash and never change, so
 * clients can cache them for ever. Those that an item's page shows are at {@code /media/{ref}/{index}/{sha256}.jpg} or {@code .pdf}, until the brand
 * stops showing them.
 */
@WebServlet("/media/*")
public class MediaServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    static final String FOR_EVER = "public, max-age=31536000, immutable";
    public static final String SMALL = "-640";
    private static final String PICTURE = "jpg";
    private static final Pattern PATH =
            Pattern.compile("/([0-9A-HJKMNP-TV-Z]{5})/([0-9a-f]{64})(?:(-640)?\\.(jpg)|\\.(pdf|mp4|webm))");

    private static final Pattern OF_ITEM =
            Pattern.compile("/([0-9A-HJKMNP-TV-Z]{5})/([0-9]{1,8})/([0-9a-f]{64})\\.(jpg|pdf)");

    private final transient PublicItemFileService publicItemFileService;
    private final transient CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final transient PictureService pictureService;
    private final transient MediaFileFinder mediaFileFinder;

    @Inject
    public MediaServlet(
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            PictureService pictureService,
            MediaFileFinder mediaFileFinder,
            PublicItemFileService publicItemFileService) {
        this.publicItemFileService = publicItemFileService;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.pictureService = pictureService;
        this.mediaFileFinder = mediaFileFinder;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Matcher path = PATH.matcher(Optional.ofNullable(request.getPathInfo()).orElse(""));
        Optional<OrganisationId> brand =
                path.matches() ? codeBatchIssuerRepository.owner(new BatchRef(path.group(1))) : Optional.empty();
        boolean given = brand.isPresent()
                && (PICTURE.equals(path.group(4))
                        ? isPictureGiven(brand.get(), path, response)
                        : isFileGiven(brand.get(), path, request, response));
        if (!given && !isItemFileGiven(request, response)) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }

    /** Answers with the headers of a GET. */
    @Override
    protected void doHead(HttpServletRequest request, HttpServletResponse response) throws IOException {
        doGet(request, response);
    }

    private boolean isItemFileGiven(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Matcher path =
                OF_ITEM.matcher(Optional.ofNullable(request.getPathInfo()).orElse(""));
        Optional<OrganisationId> brand =
                path.matches() ? codeBatchIssuerRepository.owner(new BatchRef(path.group(1))) : Optional.empty();
        Optional<MediaFile> file = brand.flatMap(owner -> publicItemFileService.find(
                        owner, new BatchRef(path.group(1)), Integer.parseInt(path.group(2)), path.group(3)))
                .filter(found -> found.kind().ending().equals(path.group(4)));
        if (file.isPresent()) {
            new FileRangeResponder(
                            file.get(), mediaFileFinder.content(brand.orElseThrow(), file.get()), "private, no-cache")
                    .give(request, response);
        }
        return file.isPresent();
    }

    private boolean isFileGiven(
            OrganisationId brand, Matcher path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Optional<MediaFile> file = mediaFileFinder
                .published(brand, path.group(2))
                .filter(found -> found.kind().ending().equals(path.group(5)));
        if (file.isPresent()) {
            new FileRangeResponder(file.get(), mediaFileFinder.content(brand, file.get()), FOR_EVER)
                    .give(request, response);
        }
        return file.isPresent();
    }

    private boolean isPictureGiven(OrganisationId brand, Matcher path, HttpServletResponse response)
            throws IOException {
        boolean small = path.group(3) != null;
        Optional<byte[]> content =
                small ? pictureService.small(brand, path.group(2)) : pictureService.find(brand, path.group(2));
        if (content.isPresent()) {
            response.setHeader("Cache-Control", FOR_EVER);
            response.setHeader("ETag", "\"" + path.group(2) + (small ? SMALL : "") + "\"");
            response.setContentType(PictureService.MEDIA_TYPE);
            response.setContentLength(content.get().length);
            response.getOutputStream().write(content.get());
        }
        return content.isPresent();
    }
}
