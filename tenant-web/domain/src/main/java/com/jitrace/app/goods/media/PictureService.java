package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Stores a brand's pictures in the brand's own database, so that they can be exported and deleted with it. */
@ApplicationScoped
public class PictureService {
    /** Largest upload, bytes. */
    public static final int UPLOAD_BYTES_MAX = ReencodedPicture.UPLOAD_BYTES_MAX;

    /** For all pictures of a brand, as they are stored; their small versions are not counted. */
    public static final long SPACE_BYTES_MAX = 2L << 30;

    public sealed interface Taking permits Taken, NotTaken, NoSpace {}

    /** Stored under this SHA-256 (64 hex digits); the same picture twice is stored once. */
    public record Taken(String hash) implements Taking {}

    /** Not stored: not a JPEG, PNG or WebP picture, damaged, or too large. */
    public record NotTaken() implements Taking {}

    /** Not stored: the brand's pictures would take more than {@link #SPACE_BYTES_MAX}. */
    public record NoSpace() implements Taking {}

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final MediaStorageUsageRepository mediaStorageUsageRepository;
    private final PictureRepository pictureRepository;

    @Inject
    PictureService(
            Databases databases,
            CurrentUser user,
            Clock clock,
            MediaStorageUsageRepository mediaStorageUsageRepository,
            PictureRepository pictureRepository) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.mediaStorageUsageRepository = mediaStorageUsageRepository;
        this.pictureRepository = pictureRepository;
    }

    /** Stores an uploaded picture. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Taking take(byte[] upload) {
        SignedInUser who = user.required();
        Optional<ReencodedPicture> redrawn = ReencodedPicture.of(upload);
        if (redrawn.isEmpty()) {
            return new NotTaken();
        }
        String hash = Hash.over(redrawn.get().jpeg()).hex();
        PictureThumbnail small =
                new PictureThumbnail(hash, ReencodedPicture.small(redrawn.get().jpeg()));
        return databases.inTransaction(who.organisation(), () -> {
            MediaStorageUsage space = mediaStorageUsageRepository.lock();
            if (pictureRepository.find(hash).isEmpty()) {
                if (!space.addPicture(redrawn.get().jpeg().length)) {
                    return new NoSpace();
                }
                pictureRepository.insert(new Picture(hash, redrawn.get(), who.accountId(), clock.millis()));
                mediaStorageUsageRepository.flush();
                pictureRepository.insert(small);
            }
            return new Taken(hash);
        });
    }

    public Optional<Picture> find(OrganisationId organisation, String hash) {
        return databases.inTransaction(organisation, () -> pictureRepository.find(hash));
    }

    /** The smaller version of a picture, a JPEG. It is created at the first request if it does not exist yet. */
    public Optional<byte[]> small(OrganisationId organisation, String hash) {
        Optional<byte[]> known = databases.inTransaction(
                organisation, () -> pictureRepository.findSmallPicture(hash).map(PictureThumbnail::content));
        return known.isPresent() ? known : find(organisation, hash).map(picture -> make(organisation, picture));
    }

    private byte[] make(OrganisationId organisation, Picture picture) {
        byte[] small = ReencodedPicture.small(picture.content());
        try {
            return databases.inTransaction(organisation, () -> {
                pictureRepository.insert(new PictureThumbnail(picture.hash(), small));
                return small;
            });
        } catch (PersistenceException somebodyElseJustDid) {
            return small;
        }
    }

    /** Whether all of these pictures are in the session's database. */
    public boolean has(List<String> hashes) {
        return hashes.stream().allMatch(hash -> pictureRepository.find(hash).isPresent());
    }
}
