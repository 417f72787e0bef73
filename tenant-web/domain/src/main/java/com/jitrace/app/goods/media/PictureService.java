package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Stores a brand's pictures in the brand's own database, so that they can be exported and deleted with it. */
@ApplicationScoped
public class PictureService {
    /** The media type of every stored picture. */
    public static final String MEDIA_TYPE = "image/jpeg";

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
    private final StoredFileRepository storedFileRepository;

    @Inject
    PictureService(
            Databases databases,
            CurrentUser user,
            Clock clock,
            MediaStorageUsageRepository mediaStorageUsageRepository,
            PictureRepository pictureRepository,
            StoredFileRepository storedFileRepository) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.mediaStorageUsageRepository = mediaStorageUsageRepository;
        this.pictureRepository = pictureRepository;
        this.storedFileRepository = storedFileRepository;
    }

    /** Stores an uploaded picture. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Taking take(byte[] upload) {
        SignedInUser who = user.required();
        Optional<ReencodedPicture> redrawn = ReencodedPicture.of(upload);
        if (redrawn.isEmpty()) {
            return new NotTaken();
        }
        byte[] jpeg = redrawn.get().jpeg();
        String hash = Hash.over(jpeg).hex();
        byte[] small = ReencodedPicture.small(jpeg);
        return databases.inTransaction(who.organisation(), () -> {
            MediaStorageUsage space = mediaStorageUsageRepository.lock();
            if (!pictureRepository.exists(hash)) {
                if (!space.addPicture(jpeg.length)) {
                    return new NoSpace();
                }
                pictureRepository.insert(hash, redrawn.get(), who.accountId(), clock.millis());
                storedFileRepository.add(StoredFileKind.PICTURE, hash, jpeg);
                storedFileRepository.add(StoredFileKind.THUMBNAIL, hash, small);
            }
            return new Taken(hash);
        });
    }

    /** Reads the JPEG with this SHA-256. */
    public Optional<byte[]> find(OrganisationId organisation, String hash) {
        return databases.inTransaction(organisation, () -> storedFileRepository.find(StoredFileKind.PICTURE, hash));
    }

    /** Reads the smaller version of a picture, a JPEG. It is created at the first request if it does not exist yet. */
    public Optional<byte[]> small(OrganisationId organisation, String hash) {
        return databases
                .inTransaction(organisation, () -> storedFileRepository.find(StoredFileKind.THUMBNAIL, hash))
                .or(() -> find(organisation, hash).map(picture -> makeSmall(organisation, picture)));
    }

    private byte[] makeSmall(OrganisationId organisation, byte[] picture) {
        String hash = Hash.over(picture).hex();
        byte[] small = ReencodedPicture.small(picture);
        databases.inTransaction(organisation, () -> storedFileRepository.add(StoredFileKind.THUMBNAIL, hash, small));
        return small;
    }

    /** Whether all of these pictures are in the session's database. */
    public boolean has(List<String> hashes) {
        return hashes.stream().allMatch(pictureRepository::exists);
    }
}
