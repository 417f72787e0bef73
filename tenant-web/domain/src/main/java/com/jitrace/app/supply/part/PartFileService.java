package com.jitrace.app.supply.part;

import com.jitrace.app.goods.media.MediaContent;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.util.Optional;

/**
 * Stores and gives out the files of parts: drawings for a manufacturer's suppliers, and certificates that come with parts. No other organisation can
 * read them.
 */
@ApplicationScoped
public class PartFileService {
    /** A file for download. */
    public record Shown(MediaFile file, MediaContent content) {
        private static final int NAME_CHARACTERS = 12;

        /** The file name for the download. */
        public String fileName() {
            return "part-" + file.hash().substring(0, NAME_CHARACTERS) + "."
                    + file.kind().ending();
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final MediaUploadService mediaUploadService;
    private final OrganisationDirectory organisationDirectory;
    private final AllotmentLookup allotmentLookup;
    private final MediaFileFinder mediaFileFinder;

    @Inject
    PartFileService(
            UnitOfWork unitOfWork,
            Databases databases,
            MediaUploadService mediaUploadService,
            OrganisationDirectory organisationDirectory,
            AllotmentLookup allotmentLookup,
            MediaFileFinder mediaFileFinder) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.mediaUploadService = mediaUploadService;
        this.organisationDirectory = organisationDirectory;
        this.allotmentLookup = allotmentLookup;
        this.mediaFileFinder = mediaFileFinder;
    }

    /** Stores an uploaded PDF document or picture; it is kept once a specification, record, attachment or step refers to it. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public MediaUploadService.Taking take(InputStream upload) {
        return mediaUploadService.takeDocument(upload);
    }

    /** A file of the signed-in organisation's parts, attachments or steps. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    public Optional<Shown> find(String hash) {
        OrganisationId own = unitOfWork.user().organisation();
        return mediaFileFinder.find(own, hash).filter(MediaFile::isOfParts).map(file -> shown(own, file));
    }

    /**
     * A drawing or document of a part number for which a manufacturer gave the signed-in supplier an allotment. It may belong to an older version of
     * the specification, because parts are made by those too.
     *
     * @param party the supplier's own party for this manufacturer
     */
    @Allowed(Role.SUPPLIER)
    public Optional<Shown> findDrawing(PartyId party, ProductId product, String hash) {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED).stream()
                .filter(own -> own.id().equals(party) && !own.tenant().equals(own.organisation()))
                .findFirst()
                .filter(own -> isAllotted(own, product, hash))
                .flatMap(own -> mediaFileFinder
                        .find(own.tenant(), hash)
                        .filter(MediaFile::isOfParts)
                        .map(file -> shown(own.tenant(), file)));
    }

    private boolean isAllotted(Party own, ProductId product, String hash) {
        return databases.inTransaction(own.tenant(), () -> allotmentLookup.sharesFile(own.id(), product, hash));
    }

    private Shown shown(OrganisationId organisation, MediaFile file) {
        return new Shown(file, mediaFileFinder.content(organisation, file));
    }
}
