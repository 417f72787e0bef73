package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.organisation.account.CurrentUser;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/**
 * Serves a picture of the signed-in brand, by {@code ?hash=}, for the console. The public address needs the reference of a batch, which may not
 * exist yet.
 */
@WebServlet("/console/picture")
public class PictureServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient PictureService pictureService;
    private final transient CurrentUser user;

    @Inject
    public PictureServlet(PictureService pictureService, CurrentUser user) {
        this.pictureService = pictureService;
        this.user = user;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Optional<byte[]> picture = Optional.ofNullable(request.getParameter("hash"))
                .flatMap(hash -> pictureService.find(user.required().organisation(), hash));
        if (picture.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        byte[] content = picture.get();
        response.setContentType(PictureService.MEDIA_TYPE);
        response.setContentLength(content.length);
        response.getOutputStream().write(content);
    }
}
